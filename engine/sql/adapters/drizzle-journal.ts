// Reads the output of drizzle-kit: a journal that lists the migrations, and an SQL file for each.

import { FerrisError } from '../../base/errors.ts';
import { fileText, hasEarlyNul, markedEncoding } from '../../base/file-text.ts';

/** Migrations in a directory, for Node. */
export interface MigrationFolder {
  /** The output directory of drizzle-kit. */
  readonly migrationsFolder: string;
  /** The table that records applied migrations. Default: `__drizzle_migrations`. */
  readonly migrationsTable?: string | undefined;
}

/** Migrations that are bundled with the application, for browsers. */
export interface MigrationBundle {
  /** The contents of `meta/_journal.json`. */
  readonly journal: { readonly entries: readonly { idx: number; when: number; tag: string }[] };
  /** The text of each file, by its path, or by a name such as `m0000` in `migrations.js`. */
  readonly migrations: Readonly<Record<string, unknown>>;
  /** The table that records applied migrations. Default: `__drizzle_migrations`. */
  readonly migrationsTable?: string | undefined;
}

export interface Migration {
  readonly tag: string;
  readonly when: number;
  /** The statements, separated by semicolons. */
  readonly script: string;
  /** The hash of the file, followed by its hashes with LF and CRLF, between which Git converts. */
  readonly hashes: readonly string[];
  /** The reason why the script must not run, if there is one. */
  readonly problem: string | undefined;
}

const NOT_DECODED = 'contains characters that could not be decoded; save it as UTF-8';
const BREAKPOINT = '--> statement-breakpoint';
/** Matches a breakpoint, or a comment, string or quoted name, in which a breakpoint is only text. */
const BREAKPOINT_OR_TEXT =
  /--> statement-breakpoint|--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*]/gs;

/** Returns the migrations in the journal's order. @throws FERRIS_NOT_FOUND, FERRIS_INVALID_ARGUMENT */
export async function readMigrations(
  source: MigrationFolder | MigrationBundle,
): Promise<Migration[]> {
  if (typeof source !== 'object' || source === null) throw usageError();
  const { journal, migrations: given } = 'migrationsFolder' in source ? readFolder(source) : source;
  if (!Array.isArray(journal?.entries) || !given) throw usageError();
  // The caller may reuse its objects while the hashes are computed.
  const files = { ...given };
  const entries = journal.entries.map(({ idx, when, tag }) => ({ idx, when, tag }));
  const paths = Object.keys(files);
  const tagsByPath = new Map<string, string>();
  const migrations = new Map<string, Migration>();
  for (const { idx, when, tag } of entries) {
    const path =
      paths.find((name) => `/${name}`.endsWith(`/${tag}.sql`)) ??
      `m${String(idx).padStart(4, '0')}`;
    const other = tagsByPath.get(path) ?? tag;
    if (other !== tag)
      throw invalidMigration(
        `${other} and ${tag} have the same idx in the journal; renumber one of them`,
      );
    tagsByPath.set(path, tag);
    // A merge can repeat an entry.
    migrations.set(`${when} ${tag}`, await toMigration(tag, Number(when), files[path]));
  }
  for (const path of paths)
    if (!tagsByPath.has(path) && /(^|\/)\d+_[^/]*\.sql$|^m\d+$/.test(path))
      throw invalidMigration(
        `the journal does not list ${path}; add its entry, or delete the file`,
      );
  return [...migrations.values()];
}

async function toMigration(tag: string, when: number, text: unknown): Promise<Migration> {
  if (typeof text !== 'string') {
    const message = `the journal lists ${tag}.sql, but its text is missing; include the file as a string`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }
  if (!Number.isFinite(when))
    throw invalidMigration(
      `the journal has no time for ${tag}; set its "when" to a number of milliseconds`,
    );
  let problem = hasEarlyNul(text) ? NOT_DECODED : undefined;
  const script = text.replace(BREAKPOINT_OR_TEXT, (match) => {
    if (match === BREAKPOINT) return ';'.padEnd(match.length); // keeps the positions in errors
    if (match.startsWith('--') && match.split(BREAKPOINT)[1]?.trim())
      problem = 'has a statement-breakpoint inside a comment; start each statement on a new line';
    if (!/^[-/]/.test(match) && match.includes('\ufffd')) problem = NOT_DECODED;
    return match;
  });
  const lines = text.split(/\r?\n/);
  const hashes = await Promise.all([text, lines.join('\n'), lines.join('\r\n')].map(hashOf));
  return { tag, when, script, hashes, problem };
}

/** The hash is empty on a page without HTTPS, which cannot compute it. */
async function hashOf(script: string): Promise<string> {
  if (crypto.subtle === undefined) return '';
  return new Uint8Array(
    await crypto.subtle.digest('SHA-256', new TextEncoder().encode(script)),
  ).toHex();
}

function readFolder({ migrationsFolder: folder }: MigrationFolder): MigrationBundle {
  // Importing node:fs, as Drizzle's own reader does, would break browser bundles.
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs === undefined) throw usageError();
  const read = (name: string): Uint8Array => fs.readFileSync(`${folder}/${name}`);
  // As in Drizzle, the recorded hash covers a byte-order mark, and U+FFFD for each invalid byte.
  const textOf = (bytes: Uint8Array): string =>
    new TextDecoder(markedEncoding(bytes), { ignoreBOM: true }).decode(bytes);
  try {
    const names = fs.readdirSync(folder).filter((name) => name.endsWith('.sql'));
    const migrations = Object.fromEntries(names.map((name) => [name, textOf(read(name))]));
    return { journal: JSON.parse(fileText(read('meta/_journal.json'))), migrations };
  } catch (error) {
    const message = `cannot read the migrations in ${folder} (${(error as Error).message}); pass the output directory of drizzle-kit 0.31`;
    throw new FerrisError('FERRIS_NOT_FOUND', message, {}, error);
  }
}

export function usageError(): FerrisError {
  return invalidMigration(
    'call migrate(drizzle(sql), { journal, migrations }), or pass { migrationsFolder } in Node',
  );
}

export function invalidMigration(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

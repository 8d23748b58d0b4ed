// The export command.
//
// A text export scans one snapshot repeatedly, because the layout and the header must be known
// before the first line is written. Each scan holds one page of entries in memory.

import type { Backend, PageRange, SnapshotId } from '../../engine/api/backend.ts';
import { Database } from '../../engine/api/database.ts';
import { FerrisError } from '../../engine/base/errors.ts';
import { readBatch } from '../../engine/lsm/batch.ts';
import { KIND_EXPIRING, KIND_MERGE } from '../../engine/lsm/entry.ts';
import { expiresMsOf, expiringValue } from '../../engine/lsm/expiry.ts';
import { ExportReader } from '../../engine/lsm/export-stream.ts';
import { withoutStatistics } from '../../engine/sql/transfer/omit-statistics.ts';
import { emptyArgument } from '../arguments.ts';
import { type RangeOptions, rangeOf } from '../data.ts';
import { BYTE_ORDER_MARK, type Format, formatOfName } from '../formats.ts';
import { checkInterrupt } from '../interrupt.ts';
import { isStandardOutput, writeOutput } from '../output.ts';
import type { Session } from '../session.ts';
import { counted, Progress, printable, quoted, report, warn } from '../terminal.ts';
import { hasExpiry, type Layout, type Page, planLayout } from './layout.ts';
import { jsonArray, jsonLines, tableLines } from './lines.ts';

interface ExportOptions extends RangeOptions {
  readonly format?: Format;
  readonly layout?: Layout;
  readonly delimiter?: string;
  readonly dropExpiry?: boolean;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** The report of an export, filled in while it is written. */
interface Result {
  entries: number;
  readonly warnings: string[];
}

export async function exportEntries(
  session: Session,
  file = '-',
  options: ExportOptions,
): Promise<void> {
  const isFile = !isStandardOutput(file);
  const format = options.format ?? (isFile ? formatOfName(file) : 'jsonl');
  if (format === undefined)
    throw invalid(
      `cannot infer a format from the name ${file}; end it with .csv, .tsv, .json, .jsonl or .ferrisdb, or pass --format`,
    );
  if (options.prefix === '') throw emptyArgument('--prefix');
  if (options.delimiter !== undefined && format !== 'csv')
    throw invalid(`--delimiter does not apply to ${format}; omit it, or pass --format csv`);
  if (format === 'ferrisdb' && (options.layout === 'rows' || options.dropExpiry))
    throw invalid('--layout rows and --drop-expiry apply only to text formats; omit them');

  const result: Result = { entries: 0, warnings: [] };
  const database = await session.reading();
  const chunks =
    format === 'ferrisdb'
      ? binaryChunks(database, options, result)
      : textChunks(database, format, isFile, options, result);
  await writeOutput(file, chunks, options.force);
  result.warnings.forEach(warn);
  if (!isFile) return;
  await report(options, result, `${counted(result.entries, 'entry', 'entries')} in ${file}`);
}

async function* binaryChunks(
  database: Database,
  options: ExportOptions,
  result: Result,
): AsyncGenerator<Uint8Array> {
  const reader = new ExportReader();
  for await (const chunk of database.export(rangeOf(options))) {
    reader.push(chunk);
    yield chunk;
  }
  result.entries = reader.finish();
}

async function* textChunks(
  database: Database,
  format: Format,
  isFile: boolean,
  options: ExportOptions,
  result: Result,
): AsyncGenerator<string> {
  // The public snapshot does not reveal expiry times.
  const backend = Database.backendOf(database);
  const snapshot = await backend.snapshot();
  const range = { ...rangeOf(options), expiries: !options.dropExpiry };
  const reader = { has: (key: Uint8Array) => backend.has(key, snapshot) };
  const isTable = format === 'csv' || format === 'tsv';
  let omitted = 0;

  async function* scan(label: string): AsyncGenerator<Page> {
    const progress = new Progress(label, 'key');
    result.entries = 0;
    omitted = 0;
    try {
      for await (const all of pagesOf(backend, range, snapshot)) {
        await checkInterrupt();
        const expiring = all.find(hasExpiry);
        if (expiring && (isTable || options.layout === 'rows'))
          throw cannotHoldExpiry(expiring[0], 'JSON without --layout rows');
        const page = isTable ? await withoutStatistics(all, reader) : all;
        omitted += all.length - page.length;
        result.entries += page.length;
        // The progress line would be mixed into output that goes to the same terminal.
        if (isFile || !process.stdout.isTTY) progress.show(result.entries);
        yield page;
      }
    } finally {
      progress.end();
    }
  }

  try {
    const plan = await planLayout(() => scan('scanning'), isTable, options.layout);
    result.warnings.push(...plan.warnings);
    const pages = scan('writing');
    if (isTable && isFile) yield BYTE_ORDER_MARK;
    if (format === 'json') yield* jsonArray(pages, plan);
    else if (format === 'jsonl') yield* jsonLines(pages, plan);
    else yield* tableLines(pages, plan, format === 'tsv' ? '\t' : (options.delimiter ?? ','));
    if (omitted > 0)
      result.warnings.push(
        `omitted the statistics of ${counted(omitted, 'SQL table')}, which are binary; run ANALYZE after importing this export, or pass --format jsonl`,
      );
  } finally {
    await backend.releaseSnapshot(snapshot);
  }
}

/** Yields the nonempty pages of a range. */
async function* pagesOf(
  backend: Backend,
  range: PageRange,
  snapshot: SnapshotId,
): AsyncGenerator<Page> {
  let read = await backend.openScan(range, snapshot);
  try {
    for (;;) {
      const page: Page[number][] = [];
      readBatch(read.entries, (kind, key, value) => {
        if (kind === KIND_MERGE) throw cannotHoldExpiry(key, 'a .ferrisdb file');
        page.push(
          kind === KIND_EXPIRING ? [key, expiringValue(value), expiresMsOf(value)] : [key, value],
        );
      });
      if (page.length > 0) yield page;
      if (read.scan === undefined) return;
      read = await backend.nextPage(read.scan);
    }
  } finally {
    if (read.scan !== undefined) await backend.closeScan(read.scan);
  }
}

function cannotHoldExpiry(key: Uint8Array, target: string): FerrisError {
  return invalid(
    `this output cannot hold the expiry time of ${quoted(printable(key))}; export to ${target}, or pass --drop-expiry`,
  );
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

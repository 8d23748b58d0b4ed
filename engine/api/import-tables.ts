// Protects a database's SQL tables from an import that has tables in the same subspace.
//
// A row's key contains the ID of its table instead of the name (sql/storage/keys.ts), so the import
// would overwrite or mix the rows of unrelated tables. It is accepted only while its keys repeat the
// stored ones, as they do when an interrupted import is run again:
//
//     export     format   table notes   row 1   row 3
//     stored     format   table notes   row 1             accepted
//     stored     format   table users   row 1   row 2     FERRIS_EXISTS

import { compareBytes, concatBytes, copyOf, equalBytes, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { Batch, readBatch, walkBatch } from '../lsm/batch.ts';
import { successor } from '../lsm/key-span.ts';
import type { Backend } from './backend.ts';
import { EncodingPair } from './encoding.ts';
import { BackendReader } from './reader.ts';

type Span = { readonly gte: Uint8Array; readonly lt: Uint8Array };

/** The packed tuple (0, 'format'), with which a key of every SQL subspace ends. */
const FORMAT = /* @__PURE__ */ utf8('\x14\x02format\0');
const DEFAULT_PREFIX = /* @__PURE__ */ utf8('\x02sql\0');

/** Ranges of keys within a subspace, as packed tuples. */
const PARTS = {
  all: ['\x14', '\x1d'],
  tables: ['\x14\x02table\0', '\x14\x02table\x01'],
  marks: ['\x14\x02tables\0\x15', '\x14\x02tables\0\x1d'],
} as const;

function spanOf(prefix: Uint8Array, part: keyof typeof PARTS): Span {
  const [start, end] = PARTS[part];
  return { gte: concatBytes(prefix, utf8(start)), lt: concatBytes(prefix, utf8(end)) };
}

function contains({ gte, lt }: Span, key: Uint8Array): boolean {
  return compareBytes(key, gte) >= 0 && compareBytes(key, lt) < 0;
}

/** A subspace of the export in which the database has tables. */
interface Overlap {
  readonly prefix: Uint8Array;
  /** The stored keys that are yet to be compared, or undefined once they have ended. */
  remaining: Span | undefined;
  differs: boolean;
  importsTables: boolean;
}

export class TableGuard {
  readonly #backend: Backend;
  readonly #reader: BackendReader<'bytes'>;
  readonly #replaces: boolean;
  #overlaps: Overlap[] = [];
  /** The end of the default subspace, if it has tables and the export has not passed it yet. */
  #riskEnd: Uint8Array | undefined;

  constructor(backend: Backend, replaces: boolean) {
    this.#backend = backend;
    this.#reader = new BackendReader(backend, EncodingPair.of({}), undefined);
    this.#replaces = replaces;
  }

  /** True if a later batch may be refused, so the batches so far should not be committed yet. */
  get mayRefuse(): boolean {
    return this.#riskEnd !== undefined || this.#overlaps.some(({ differs }) => differs);
  }

  /** Lets `mayRefuse` cover the batches that precede the default subspace. */
  async anticipate(): Promise<void> {
    if (!this.#replaces && (await this.#hasTables(DEFAULT_PREFIX)))
      this.#riskEnd = spanOf(DEFAULT_PREFIX, 'all').lt;
  }

  /** Checks the next batch of the export. @throws FERRIS_EXISTS */
  async check(batch: Uint8Array): Promise<void> {
    const prefixes: Uint8Array[] = [];
    walkBatch(batch, (_kind, keyAt, keyEnd) => {
      const at = keyEnd - FORMAT.length;
      if (at >= keyAt && FORMAT.every((byte, i) => batch[at + i] === byte))
        prefixes.push(copyOf(batch.subarray(keyAt, at)));
      if (this.#riskEnd && compareBytes(batch.subarray(keyAt, keyEnd), this.#riskEnd) >= 0)
        this.#riskEnd = undefined;
    });
    for (const prefix of prefixes) {
      if (equalBytes(prefix, DEFAULT_PREFIX)) this.#riskEnd = undefined;
      if (!this.#replaces && !(await this.#hasTables(prefix))) continue;
      const remaining = spanOf(prefix, 'all');
      this.#overlaps.push({ prefix, remaining, differs: false, importsTables: false });
    }
    if (!this.#replaces) for (const overlap of this.#overlaps) await this.#compare(overlap, batch);
  }

  /** Call this before batches are committed. It deletes the tables that they replace. */
  async beforeCommit(): Promise<void> {
    if (this.#replaces) await this.#delete('all');
  }

  /** An export without tables rewinds the ID counter, so its marks must go (sql/schema/unused-ids.ts). */
  async afterImport(): Promise<void> {
    this.#overlaps = this.#overlaps.filter(({ differs }) => differs);
    await this.#delete('marks').catch(() => {}); // the import has succeeded
  }

  async #compare(overlap: Overlap, batch: Uint8Array): Promise<void> {
    const { prefix, remaining } = overlap;
    if (remaining === undefined) return;
    const entries: [Uint8Array, Uint8Array][] = [];
    readBatch(batch, (_kind, key, value) => contains(remaining, key) && entries.push([key, value]));
    const last = entries.at(-1);
    if (last === undefined) return;
    const stored = await this.#reader.scan({ ...remaining, limit: entries.length }).all();
    const tables = spanOf(prefix, 'tables');
    overlap.importsTables ||= entries.some(([key]) => contains(tables, key));
    overlap.differs ||= stored.some((entry, i) =>
      entry.some((bytes, part) => !equalBytes(bytes, entries[i]?.[part] as Uint8Array)),
    );
    const hasEnded = stored.length < entries.length && !overlap.differs;
    overlap.remaining = hasEnded ? undefined : { ...remaining, gte: successor(last[0]) };
    if (!overlap.differs || !overlap.importsTables) return;
    const message =
      'the export and the database both have SQL tables, whose rows would be overwritten or mixed; copy the tables with a SQL dump, or pass { replace: true } to delete those of the database';
    throw new FerrisError('FERRIS_EXISTS', message);
  }

  async #hasTables(prefix: Uint8Array): Promise<boolean> {
    return (await this.#reader.scan({ ...spanOf(prefix, 'tables'), limit: 1 }).all()).length > 0;
  }

  /** Deletes a part of each overlap, and forgets the overlaps. */
  async #delete(part: keyof typeof PARTS): Promise<void> {
    const batch = new Batch();
    for (const { prefix } of this.#overlaps.splice(0)) {
      const { gte, lt } = spanOf(prefix, part);
      batch.deleteRange(gte, lt);
    }
    if (batch.count > 0) await this.#backend.write(batch.bytes, 'full');
  }
}

// A correct store written with classes, in which every key has versions: ada@3, ada@1. A snapshot
// is a number, and a compaction merges two adjacent tables and keeps the versions that a snapshot
// reads. Table names describe their contents, so there is no manifest: 4-7.table replaces
// 4-5.table.

import type { File, Files } from 'ferrisdb';

interface Version {
  key: string;
  seq: number;
  value?: string | undefined;
}

const byKeyNewestFirst = (a: Version, b: Version) =>
  a.key < b.key ? -1 : a.key > b.key ? 1 : b.seq - a.seq;

export default class Store {
  private seq = 0;
  private generation = 1;
  private memory: Version[] = [];
  private tables: SortedTable[] = [];
  private readonly readers: number[] = [];
  private log: File;

  constructor(files: Files) {
    this.files = files;
    const tables = this.files
      .list()
      .filter((name) => name.endsWith('.table'))
      .map((name) => new SortedTable(this.files.open(name)))
      .filter((table) => table.isWhole());
    for (const table of tables) {
      const isReplaced = tables.some((other) => other !== table && other.covers(table));
      if (isReplaced) this.files.delete(table.file.name);
      else this.tables.push(table);
      this.seq = Math.max(this.seq, table.maxSeq);
    }
    this.tables.sort((a, b) => a.first - b.first);
    this.generation = (this.tables.at(-1)?.last ?? 0) + 1;
    // The log of a generation counts until there is a table of it.
    for (const name of this.files.list().filter((one) => one.endsWith('.log')))
      if (Number.parseInt(name, 10) >= this.generation) this.replay(name);
    this.log = this.newLog();
  }

  private readonly files: Files;

  private replay(name: string) {
    for (const batch of readLines(this.files.open(name)) as Version[][]) {
      for (const version of batch) {
        this.memory.push(version);
        this.seq = Math.max(this.seq, version.seq);
      }
    }
    this.memory.sort(byKeyNewestFirst);
  }

  private newLog(): File {
    let part = 0;
    while (this.files.exists(`${this.generation}.${part}.log`)) part++;
    const log = this.files.create(`${this.generation}.${part}.log`);
    this.files.syncDirectory();
    return log;
  }

  put(key: string, value: string) {
    this.writeBatch([{ key, value }]);
  }

  delete(key: string) {
    this.writeBatch([{ key }]);
  }

  writeBatch(changes: { key: string; value?: string | undefined }[]) {
    const seq = this.seq + 1;
    const batch = changes.map((change) => ({ ...change, seq }));
    appendLine(this.log, batch);
    this.log.sync();
    this.seq = seq;
    this.memory.push(...batch);
    this.memory.sort(byKeyNewestFirst);
  }

  get(key: string, at = Number.POSITIVE_INFINITY): string | undefined {
    return this.newest(key, at)?.value;
  }

  newest(key: string, at = Number.POSITIVE_INFINITY): Version | undefined {
    const isIt = (version: Version) => version.key === key && version.seq <= at;
    const inMemory = this.memory.find(isIt);
    if (inMemory) return inMemory;
    for (let n = this.tables.length - 1; n >= 0; n--) {
      const found = this.tables[n]?.versions(key, `${key}\0`).find(isIt);
      if (found) return found;
    }
    return undefined;
  }

  *versions(from = '', to?: string, at = Number.POSITIVE_INFINITY): Generator<Version> {
    const inMemory = this.memory.filter(({ key }) => key >= from && (!to || key < to));
    const runs = [inMemory, ...this.tables.map((table) => table.versions(from, to))];
    let last: string | undefined;
    for (const version of merged(runs)) {
      if (version.seq > at || version.key === last) continue;
      last = version.key;
      yield version;
    }
  }

  *scan(from?: string, to?: string, at?: number): Generator<[string, string]> {
    for (const { key, value } of this.versions(from, to, at))
      if (value !== undefined) yield [key, value];
  }

  flush() {
    if (this.memory.length === 0) return;
    this.tables.push(this.write(this.generation, this.generation, this.needed(this.memory)));
    this.memory = [];
    const old = this.files.list().filter((name) => name.endsWith('.log'));
    this.generation++;
    this.log = this.newLog();
    for (const name of old) this.files.delete(name);
  }

  private write(first: number, last: number, versions: Version[]): SortedTable {
    // A table of the same name may be left from a power cut.
    const name = `${first}-${last}.table`;
    if (this.files.exists(name)) {
      this.files.delete(name);
      this.files.syncDirectory();
    }
    const table = SortedTable.write(this.files.create(name), versions);
    this.files.syncDirectory();
    return table;
  }

  /** The newest version of each key, and those that a snapshot reads. */
  private needed(versions: Iterable<Version>): Version[] {
    const kept: Version[] = [];
    for (const version of versions) {
      const newer = kept.at(-1)?.key === version.key ? kept.at(-1) : undefined;
      const isRead = this.readers.some((at) => version.seq <= at && (!newer || at < newer.seq));
      if (!newer || isRead) kept.push(version);
    }
    return kept;
  }

  /** The two newest neighbors. */
  compact() {
    if (this.tables.length < 2) return;
    const two = this.tables.slice(-2) as [SortedTable, SortedTable];
    const isOldest = this.tables.length === 2;
    const kept = this.needed(merged(two.map((table) => table.versions())));
    const needed = kept.filter(
      ({ key, value }, n) => !isOldest || value !== undefined || kept[n + 1]?.key === key,
    );
    this.tables.splice(-2, 2, this.write(two[0].first, two[1].last, needed));
    for (const { file } of two) this.files.delete(file.name);
  }

  snapshot() {
    const at = this.seq;
    this.readers.push(at);
    return {
      get: (key: string) => this.get(key, at),
      scan: (from?: string, to?: string) => this.scan(from, to, at),
      close: () => void this.readers.splice(this.readers.indexOf(at), 1),
    };
  }

  begin() {
    return new Transaction(this, this.seq, this.snapshot());
  }
}

/** The first committer wins, and what was read counts as if it were written. */
class Transaction {
  private readonly writes = new Map<string, string | undefined>();
  private readonly ranges: [string, string | undefined][] = [];
  private readonly store: Store;
  private readonly at: number;
  private readonly view: ReturnType<Store['snapshot']>;

  constructor(store: Store, at: number, view: ReturnType<Store['snapshot']>) {
    this.store = store;
    this.at = at;
    this.view = view;
  }

  put(key: string, value: string) {
    this.writes.set(key, value);
    this.ranges.push([key, `${key}\0`]);
  }

  delete(key: string) {
    this.writes.set(key, undefined);
    this.ranges.push([key, `${key}\0`]);
  }

  get(key: string) {
    this.ranges.push([key, `${key}\0`]);
    return this.writes.has(key) ? this.writes.get(key) : this.view.get(key);
  }

  scan(from = '', to?: string) {
    this.ranges.push([from, to]);
    const all = new Map<string, string | undefined>(this.view.scan(from, to));
    for (const [key, value] of this.writes)
      if (key >= from && (!to || key < to)) all.set(key, value);
    return [...all].filter(([, value]) => value !== undefined).sort(([a], [b]) => (a < b ? -1 : 1));
  }

  commit(): boolean {
    const isStale = this.ranges.some(([from, to]) =>
      [...this.store.versions(from, to)].some(({ seq }) => seq > this.at),
    );
    this.view.close();
    if (isStale) return false;
    const changes = [...this.writes].map(([key, value]) => ({ key, value }));
    if (changes.length > 0) this.store.writeBatch(changes);
    return true;
  }
}

/** Lines of versions, thirty of them in each; then their index, and where that begins. */
class SortedTable {
  readonly first: number;
  readonly last: number;
  readonly file: File;
  private footer: { maxSeq: number; blocks: [key: string, offset: number][] } | undefined;

  constructor(file: File) {
    this.file = file;
    const [first = '0', last = '0'] = file.name.replace('.table', '').split('-');
    this.first = Number(first);
    this.last = Number(last);
  }

  static write(file: File, versions: Version[]): SortedTable {
    const blocks: [string, number][] = [];
    for (let at = 0; at < versions.length; at += 30) {
      blocks.push([versions[at]?.key ?? '', file.size]);
      appendLine(file, versions.slice(at, at + 30));
    }
    const start = file.size;
    file.sync(); // a table with an index is taken for whole
    appendLine(file, { maxSeq: Math.max(0, ...versions.map(({ seq }) => seq)), blocks });
    appendLine(file, String(start).padStart(12, '0'));
    file.sync();
    return new SortedTable(file);
  }

  covers(other: SortedTable): boolean {
    return this.first <= other.first && this.last >= other.last;
  }

  isWhole(): boolean {
    return this.readFooter() !== undefined;
  }

  get maxSeq(): number {
    return this.readFooter()?.maxSeq ?? 0;
  }

  private readFooter() {
    if (this.footer) return this.footer;
    const [start] = readLines(this.file, Math.max(0, this.file.size - 23));
    if (typeof start !== 'string') return undefined;
    [this.footer] = readLines(this.file, Number(start)) as [NonNullable<typeof this.footer>];
    return this.footer;
  }

  /** A key's versions may go on in the next block. */
  versions(from = '', to?: string): Version[] {
    const blocks = this.readFooter()?.blocks ?? [];
    const found: Version[] = [];
    for (const [n, [key, offset]] of blocks.entries()) {
      const next = blocks[n + 1];
      if ((next && next[0] < from) || (to !== undefined && key >= to)) continue;
      const [block] = readLines(this.file, offset, next?.[1]) as [Version[]];
      found.push(...block);
    }
    return found.filter(({ key }) => key >= from && (to === undefined || key < to));
  }
}

/** Of several sorted runs one, by always taking the least of their heads. */
function* merged(runs: Version[][]): Generator<Version> {
  const heads = runs.map(() => 0);
  for (;;) {
    let least = -1;
    for (const [n, run] of runs.entries()) {
      const head = run[heads[n] as number];
      const best = runs[least]?.[heads[least] as number];
      if (head && (!best || byKeyNewestFirst(head, best) < 0)) least = n;
    }
    const next = runs[least]?.[heads[least] as number];
    if (!next) return;
    heads[least] = (heads[least] as number) + 1;
    yield next;
  }
}

/** Eight digits of a checksum, JSON, and a new line. */
function appendLine(file: File, value: unknown) {
  const json = JSON.stringify(value);
  file.append(new TextEncoder().encode(`${checksum(json)}${json}\n`));
}

function readLines(file: File, from = 0, to = file.size): unknown[] {
  const bytes = new Uint8Array(to - from);
  file.read(from, bytes);
  const lines = new TextDecoder().decode(bytes).split('\n');
  const bad = lines.findIndex((line) => line.slice(0, 8) !== checksum(line.slice(8)));
  return lines.slice(0, bad < 0 ? undefined : bad).map((line) => JSON.parse(line.slice(8)));
}

function checksum(text: string): string {
  let [a, b] = [1, 0];
  for (const character of text) {
    a = (a + (character.codePointAt(0) as number)) % 65521;
    b = (b + a) % 65521;
  }
  return ((b * 65536 + a) >>> 0).toString(16).padStart(8, '0');
}

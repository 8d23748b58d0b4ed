import type { File, Files } from 'ferrisdb';

/** A key and its value. A null value is a tombstone. */
type Entry = [key: string, value: string | null];

export function open(files: Files) {
  return new Store(files);
}

class Store {
  files: Files;
  snapshots = new Set<View>();
  /** One log per open since the last flush. Writes go to the newest. */
  logs: File[] = [];
  now = new View(new Map(), []);

  constructor(files: Files) {
    this.files = files;
    for (const name of newestList(files)) {
      const file = files.open(name);
      if (name.endsWith('.table')) this.now.tables.push(new Table(file));
      else this.replay(file);
    }
    this.logs.push(this.create('log'));
    this.publish();
  }

  replay(log: File) {
    this.logs.push(log);
    for (const whole of unframe(read(log)))
      for (const [key, value] of decode(whole)) this.now.memory.set(key, value);
  }

  create(kind: string): File {
    const newest = this.files.list().at(-1) ?? '0';
    return this.files.create(numbered(Number.parseInt(newest, 10) + 1, kind));
  }

  /** Writes a new manifest (a .list file), and only then deletes the obsolete files. */
  publish() {
    const names = [...this.now.tables.map(({ file }) => file), ...this.logs].map(
      ({ name }) => name,
    );
    const read = new Set(
      [...this.snapshots].flatMap(({ tables }) => tables.map(({ file }) => file.name)),
    );
    // The files must be durable before a manifest refers to them.
    this.files.syncDirectory();
    const list = this.create('list');
    list.append(frame(new TextEncoder().encode([list.name, ...names].join())));
    list.sync();
    this.files.syncDirectory();
    for (const name of this.files.list())
      if (name !== list.name && !names.includes(name) && !read.has(name)) this.files.delete(name);
  }

  put(key: string, value: string) {
    this.write(key, value);
  }

  delete(key: string) {
    this.write(key, null);
  }

  write(...entry: Entry) {
    const log = this.logs.at(-1) as File;
    log.append(frame(encode(...entry)));
    log.sync();
    this.now.memory.set(...entry);
  }

  get(key: string): string | undefined {
    return this.now.get(key);
  }

  scan(from?: string, to?: string): [key: string, value: string][] {
    return this.now.scan(from, to);
  }

  /** Tables are immutable, so only the memtable has to be copied. */
  snapshot(): View {
    const { memory, tables } = this.now;
    const snapshot = new View(new Map(memory), tables, () => this.snapshots.delete(snapshot));
    this.snapshots.add(snapshot);
    return snapshot;
  }

  /** Writes the memtable to a new, immutable table. */
  flush() {
    const { memory, tables } = this.now;
    if (memory.size > 0) this.replace([...tables, this.table(sorted(memory))]);
  }

  /** Merges everything into one table. No older table remains, so tombstones are dropped. */
  compact() {
    this.replace([this.table(this.scan())]);
  }

  table(entries: Entry[]): Table {
    return writeTable(this.create('table'), entries);
  }

  /** Switches to these tables, which must include the contents of the memtable. */
  replace(tables: Table[]) {
    this.now = new View(new Map(), tables);
    this.logs = [this.create('log')];
    this.publish();
  }
}

/** The contents of the store at one point in time. */
class View {
  /** The memtable. Older entries are in the tables. */
  memory: Map<string, string | null>;
  /** Oldest first. */
  tables: Table[];
  /** Releases the view, so that files that only it uses can be deleted. */
  close: () => void;

  constructor(memory: Map<string, string | null>, tables: Table[], close = () => {}) {
    this.memory = memory;
    this.tables = tables;
    this.close = close;
  }

  get(key: string): string | undefined {
    let found = this.memory.get(key);
    for (const table of this.tables.toReversed())
      found = found === undefined ? table.get(key) : found;
    return found ?? undefined;
  }

  /** Returns the entries from `from` (inclusive) to `to` (exclusive), in key order. */
  scan(from = '', to?: string): [key: string, value: string][] {
    const newest = new Map(this.tables.flatMap((table) => table.scan(from, to)));
    for (const [key, value] of this.memory) newest.set(key, value);
    const there = sorted(newest).filter(([key, value]) => value !== null && isIn(key, from, to));
    return there as [string, string][];
  }
}

/** Returns the files in the newest intact manifest. A manifest starts with its own name. */
function newestList(files: Files): string[] {
  const lists = files.list().filter((name) => name.endsWith('.list'));
  for (const name of lists.toReversed()) {
    const [bytes] = unframe(read(files.open(name)));
    const [own, ...names] = new TextDecoder().decode(bytes).split(',');
    if (own === name) return names;
  }
  return [];
}

/** An SSTable: blocks of sorted entries, an index, and a footer with the index's offset. */
class Table {
  file: File;
  /** The first key and the offset of each block. */
  index: [firstKey: string, offset: number][] | undefined;

  constructor(file: File) {
    this.file = file;
  }

  get(key: string): string | null | undefined {
    return new Map(this.scan(key, `${key}\0`)).get(key);
  }

  /** Reads only the blocks that can contain keys between `from` and `to`. */
  scan(from: string, to?: string): Entry[] {
    if (to !== undefined && to <= from) return [];
    this.index ??= this.readIndex();
    const first = Math.max(
      this.index.findLastIndex(([key]) => key <= from),
      0,
    );
    const next = this.index.findIndex(([key]) => to !== undefined && key >= to);
    const [start, end] = [this.index[first]?.[1], this.index[next]?.[1] ?? indexOffset(this.file)];
    return entriesIn(this.file, start, end).filter(([key]) => isIn(key, from, to));
  }

  readIndex(): [firstKey: string, offset: number][] {
    const entries = entriesIn(this.file, indexOffset(this.file), this.file.size - ENDING_BYTES);
    return entries.map(([firstKey, offset]) => [firstKey, Number(offset)]);
  }
}

function isIn(key: string, from: string, to?: string): boolean {
  return key >= from && (to === undefined || key < to);
}

function entriesIn(file: File, from?: number, to?: number): Entry[] {
  return [...unframe(read(file, from, to))].flatMap((block) => [...decode(block)]);
}

const ENTRIES_IN_BLOCK = 16;

function writeTable(file: File, entries: Entry[]): Table {
  const index: Entry[] = [];
  for (let at = 0; at < entries.length; at += ENTRIES_IN_BLOCK) {
    const block = entries.slice(at, at + ENTRIES_IN_BLOCK);
    index.push([block[0]?.[0] as string, String(file.size)]);
    file.append(frame(joined(block)));
  }
  const ending = new DataView(new ArrayBuffer(ENDING_BYTES));
  ending.setUint32(0, file.size);
  file.append(frame(joined(index)));
  file.append(new Uint8Array(ending.buffer));
  file.sync();
  return new Table(file);
}

/** The size of the footer, which holds the offset of the index. */
const ENDING_BYTES = 4;

function indexOffset(file: File): number {
  return new DataView(read(file, file.size - ENDING_BYTES).buffer).getUint32(0);
}

function joined(entries: Entry[]): Uint8Array {
  return Uint8Array.from(entries.flatMap(([key, value]) => [...encode(key, value)]));
}

function sorted(entries: Map<string, string | null>): Entry[] {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The value length that marks a tombstone. */
const DELETED = 0xffffffff;

/** Encodes a record: key length (4 bytes), value length (4 bytes), key, value. */
function encode(key: string, value: string | null): Uint8Array {
  const [k, v] = [new TextEncoder().encode(key), new TextEncoder().encode(value ?? '')];
  const bytes = new Uint8Array(8 + k.length + v.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, k.length);
  view.setUint32(4, value === null ? DELETED : v.length);
  bytes.set(k, 8);
  bytes.set(v, 8 + k.length);
  return bytes;
}

function* decode(bytes: Uint8Array): Generator<Entry> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const text = (from: number, to: number) => new TextDecoder().decode(bytes.subarray(from, to));
  for (let at = 0; at < bytes.length;) {
    const key = at + 8;
    const value = key + view.getUint32(at);
    const length = view.getUint32(at + 4);
    const end = length === DELETED ? value : value + length;
    yield [text(key, value), length === DELETED ? null : text(value, end)];
    at = end;
  }
}

/** Wraps a payload in a frame: checksum (4 bytes), length (4 bytes), payload. */
function frame(bytes: Uint8Array): Uint8Array {
  const framed = new Uint8Array(8 + bytes.length);
  const view = new DataView(framed.buffer);
  view.setUint32(0, checksum(bytes));
  view.setUint32(4, bytes.length);
  framed.set(bytes, 8);
  return framed;
}

/** Yields each frame's payload, and stops at the first corrupt or truncated frame. */
function* unframe(bytes: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  for (let at = 0; at + 8 <= bytes.length;) {
    const end = at + 8 + view.getUint32(at + 4);
    const inside = bytes.subarray(at + 8, end);
    if (end > bytes.length || view.getUint32(at) !== checksum(inside)) return;
    yield inside;
    at = end;
  }
}

/** FNV-1a, seeded with the length. A run of zeros does not pass as an empty frame. */
function checksum(bytes: Uint8Array): number {
  let sum = 0x811c9dc5 ^ bytes.length;
  for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x01000193);
  return sum >>> 0;
}

/** Returns a name such as 000007.log, zero-padded so that names sort in numeric order. */
function numbered(number: number, kind: string): string {
  return `${String(number).padStart(6, '0')}.${kind}`;
}

function read(file: File, from = 0, to = file.size): Uint8Array {
  const bytes = new Uint8Array(to - from);
  file.read(from, bytes);
  return bytes;
}

import type { File, Files } from 'ferrisdb';

export function open(files: Files) {
  return new Store(files);
}

class Store {
  files: Files;
  log: File;
  /** The memtable, which mirrors the logs. Older entries are in the tables. */
  memory = new Map<string, string>();
  /** Oldest first. */
  tables: Table[] = [];

  constructor(files: Files) {
    this.files = files;
    for (const name of files.list()) {
      const file = files.open(name);
      if (name.endsWith('.log')) this.replay(file);
      else if (indexOffset(file) !== undefined) {
        // The table supersedes all earlier logs.
        this.tables.push(new Table(file));
        this.memory.clear();
      }
    }
    this.log = this.newLog();
  }

  replay(log: File) {
    for (const whole of unframe(read(log)))
      for (const [key, value] of decode(whole)) this.memory.set(key, value);
  }

  newLog(): File {
    const log = this.files.create(this.newName('log'));
    this.files.syncDirectory();
    return log;
  }

  newName(kind: string): string {
    return numbered(Number.parseInt(this.files.list().at(-1) ?? '0', 10) + 1, kind);
  }

  put(key: string, value: string) {
    this.log.append(frame(encode(key, value)));
    this.log.sync();
    this.memory.set(key, value);
  }

  get(key: string): string | undefined {
    const inTables = this.tables.map((table) => table.get(key));
    return this.memory.get(key) ?? inTables.findLast((value) => value !== undefined);
  }

  /** Returns the entries from `from` (inclusive) to `to` (exclusive), in key order. */
  scan(from = '', to?: string): [key: string, value: string][] {
    const all = new Map(this.tables.flatMap((table) => table.entries()));
    for (const [key, value] of this.memory) all.set(key, value);
    return sorted(all).filter(([key]) => key >= from && (!to || key < to));
  }

  /** Writes the memtable to a new, immutable table. */
  flush() {
    if (this.memory.size === 0) return;
    this.tables.push(writeTable(this.files, this.newName('table'), sorted(this.memory)));
    this.memory.clear();
    this.log = this.newLog();
    for (const name of this.files.list())
      if (name.endsWith('.log') && name !== this.log.name) this.files.delete(name);
  }
}

/** An SSTable: blocks of sorted entries, an index, and a footer with the index's offset. */
class Table {
  file: File;
  /** The first key and the offset of each block. */
  index: [firstKey: string, offset: string][] | undefined;

  constructor(file: File) {
    this.file = file;
  }

  /** Reads the only block that can contain the key. */
  get(key: string): string | undefined {
    this.index ??= this.readIndex();
    const at = this.index.findLastIndex(([first]) => first <= key);
    const from = this.index[at];
    if (!from) return undefined;
    const to = this.index[at + 1]?.[1] ?? indexOffset(this.file);
    return new Map(entriesIn(this.file, Number(from[1]), Number(to))).get(key);
  }

  entries(): [key: string, value: string][] {
    return entriesIn(this.file, 0, indexOffset(this.file));
  }

  readIndex() {
    return entriesIn(this.file, indexOffset(this.file) as number, this.file.size - ENDING_BYTES);
  }
}

function entriesIn(file: File, from: number, to?: number): [key: string, value: string][] {
  return [...unframe(read(file, from, to))].flatMap((block) => [...decode(block)]);
}

const ENTRIES_IN_BLOCK = 16;

function writeTable(files: Files, name: string, entries: [string, string][]): Table {
  const file = files.create(name);
  const index: [string, string][] = [];
  for (let at = 0; at < entries.length; at += ENTRIES_IN_BLOCK) {
    const block = entries.slice(at, at + ENTRIES_IN_BLOCK);
    index.push([block[0]?.[0] as string, String(file.size)]);
    file.append(frame(joined(block)));
  }
  const ending = `${name} ${String(file.size).padStart(10, '0')}`;
  file.append(frame(joined(index)));
  file.sync();
  // The footer marks the table as complete, so it is written after the sync.
  file.append(frame(new TextEncoder().encode(ending)));
  file.sync();
  files.syncDirectory();
  return new Table(file);
}

/** The footer's size: a frame with a name such as 000007.table and a ten-digit offset. */
const ENDING_BYTES = 8 + 12 + 1 + 10;

/** Returns undefined if the table is incomplete. */
function indexOffset(file: File): number | undefined {
  const [ending] = unframe(read(file, Math.max(0, file.size - ENDING_BYTES)));
  const [name, offset] = new TextDecoder().decode(ending).split(' ');
  return name === file.name ? Number(offset) : undefined;
}

function joined(entries: [string, string][]): Uint8Array {
  return Uint8Array.from(entries.flatMap(([key, value]) => [...encode(key, value)]));
}

function sorted(entries: Map<string, string>): [key: string, value: string][] {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Encodes a record: key length (4 bytes), value length (4 bytes), key, value. */
function encode(key: string, value: string): Uint8Array {
  const [k, v] = [new TextEncoder().encode(key), new TextEncoder().encode(value)];
  const bytes = new Uint8Array(8 + k.length + v.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, k.length);
  view.setUint32(4, v.length);
  bytes.set(k, 8);
  bytes.set(v, 8 + k.length);
  return bytes;
}

function* decode(bytes: Uint8Array): Generator<[key: string, value: string]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const text = (from: number, to: number) => new TextDecoder().decode(bytes.subarray(from, to));
  for (let at = 0; at < bytes.length;) {
    const key = at + 8;
    const value = key + view.getUint32(at);
    const end = value + view.getUint32(at + 4);
    yield [text(key, value), text(value, end)];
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

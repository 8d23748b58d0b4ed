// A correct store without an index. Files are lines of JSON, each with a checksum, and a key is
// found in a sorted file by binary search. A small manifest lists the live files, and an open
// transaction collects the writes of other transactions.

import type { File, Files } from 'ferrisdb';

/** A value of null says that the key was deleted. */
type Entry = [key: string, value: string | null];

/** Keys that were looked at. */
type Range = [from: string, to: string | undefined];

/** The files that count. */
type State = { tables: string[]; log: string };

export function open(files: Files) {
  let state = newestState(files) ?? firstState(files);
  let log = files.open(state.log);
  let memory: Entry[] = [];
  /** The tables of open snapshots. */
  const pinned: string[] = [];
  /** Open transactions. */
  const others = new Set<{ changed: string[] }>();
  for (const entry of read<Entry[]>(log).flat()) insert(memory, entry);

  /** All of it in one record, so that it is there as a whole or not at all. */
  function change(...entries: Entry[]) {
    write(log, entries);
    log.sync();
    for (const entry of entries) insert(memory, entry);
    for (const { changed } of others) changed.push(...entries.map(([key]) => key));
  }

  /** Memory moves to a new table, which takes the place of the others or follows them. */
  function rewrite(entries: Entry[], older: string[]) {
    const table = create(files, 'table');
    table.append(new TextEncoder().encode(entries.map(lineOf).join('')));
    table.sync();
    log = create(files, 'log');
    state = { tables: [...older, table.name], log: log.name };
    save(files, state, pinned);
    memory = [];
  }

  const store = {
    ...reader(files, () => ({ memory, tables: state.tables })),
    put: (key: string, value: string) => change([key, value]),
    delete: (key: string) => change([key, null]),
    flush: () => rewrite(memory, state.tables),
    compact: () => rewrite(store.scan(), []),
    snapshot() {
      const then = { memory: [...memory], tables: state.tables };
      pinned.push(...then.tables);
      return {
        ...reader(files, () => then),
        close() {
          for (const table of then.tables) pinned.splice(pinned.indexOf(table), 1);
        },
      };
    },
    begin() {
      const snapshot = store.snapshot();
      const own: Entry[] = [];
      const reads: Range[] = [];
      /** What others have written since. */
      const me = { changed: [] as string[] };
      others.add(me);
      const scan = (from = '', to?: string) => {
        reads.push([from, to]);
        const merged = snapshot.scan(from, to);
        for (const entry of within(own, from, to)) insert(merged, entry);
        return merged.filter(([, value]) => value !== null);
      };
      return {
        scan,
        get: (key: string) => scan(key, `${key}\0`)[0]?.[1],
        put: (key: string, value: string) => insert(own, [key, value]),
        delete: (key: string) => insert(own, [key, null]),
        commit() {
          others.delete(me);
          snapshot.close();
          const isRead = (key: string) =>
            reads.some(([from, to]) => from <= key && (to === undefined || key < to));
          if (me.changed.some(isRead)) return false;
          if (own.length > 0) change(...own);
          return true;
        },
      };
    },
  };
  return store;
}

/** What can be read, in the store or in a snapshot. */
function reader(files: Files, now: () => { memory: Entry[]; tables: string[] }) {
  return {
    get(key: string) {
      const next = `${key}\0`;
      let [entry] = within(now().memory, key, next);
      for (const table of now().tables.toReversed())
        entry ??= part(files.open(table), key, next)[0];
      return entry?.[1] ?? undefined;
    },

    scan(from = '', to?: string) {
      const merged: Entry[] = [];
      for (const table of now().tables)
        for (const entry of part(files.open(table), from, to)) insert(merged, entry);
      for (const entry of within(now().memory, from, to)) insert(merged, entry);
      return merged.filter(([, value]) => value !== null);
    },
  };
}

/** An empty file with the next number. */
function create(files: Files, kind: string): File {
  const last = files.list().at(-1) ?? '0';
  return files.create(`${String(Number.parseInt(last, 10) + 1).padStart(6, '0')}.${kind}`);
}

/** From now on these files count, and no others. */
function save(files: Files, state: State, pinned: string[] = []) {
  files.syncDirectory();
  const list = create(files, 'state');
  write(list, state);
  list.sync();
  files.syncDirectory();
  for (const name of files.list())
    if (![...state.tables, state.log, list.name, ...pinned].includes(name)) files.delete(name);
}

function newestState(files: Files): State | undefined {
  const names = files.list().filter((name) => name.endsWith('.state'));
  return names.flatMap((name) => read<State>(files.open(name))).at(-1);
}

function firstState(files: Files): State {
  const state = { tables: [], log: create(files, 'log').name };
  save(files, state);
  return state;
}

/** Where the key is in sorted entries, or would be. */
function place(entries: Entry[], key: string): number {
  let low = 0;
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entries[middle]![0] < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

function within(entries: Entry[], from: string, to?: string): Entry[] {
  return entries.slice(place(entries, from), to === undefined ? undefined : place(entries, to));
}

function insert(entries: Entry[], entry: Entry) {
  const at = place(entries, entry[0]);
  entries.splice(at, entries[at]?.[0] === entry[0] ? 1 : 0, entry);
}

/** A line break on both sides, so that nothing torn becomes a part of it. */
function write(file: File, record: unknown) {
  file.append(new TextEncoder().encode(`\n${lineOf(record)}`));
}

function lineOf(record: unknown) {
  const json = JSON.stringify(record);
  return `${checksum(json)} ${json}\n`;
}

/** The entries of a sorted file from one key up to another. */
function part(file: File, from: string, to?: string): Entry[] {
  if (to !== undefined && from > to) return [];
  const start = placeIn(file, from);
  const end = to === undefined ? file.size : placeIn(file, to);
  const bytes = new Uint8Array(end - start);
  file.read(start, bytes);
  const lines = new TextDecoder().decode(bytes).split('\n');
  return lines.filter((line) => line !== '').map((line) => entryOf(file, line));
}

function entryOf(file: File, line: string): Entry {
  const [entry] = parse<Entry>(line);
  if (!entry) throw new Error(`${file.name} is damaged.`);
  return entry;
}

/** Like place, but halves the file again and again: its lines are sorted. */
function placeIn(file: File, key: string): number {
  let low = 0;
  let high = file.size;
  while (low < high) {
    const { line, start, end } = lineAround(file, (low + high) >> 1);
    if (entryOf(file, line)[0] < key) low = end;
    else high = start;
  }
  return low;
}

/** The line that this byte is in, and where it begins and ends. */
function lineAround(file: File, at: number) {
  for (let reach = 100; ; reach *= 2) {
    const from = Math.max(0, at - reach);
    const bytes = new Uint8Array(Math.min(file.size, at + reach) - from);
    file.read(from, bytes);
    const start = bytes.lastIndexOf(10, at - from - 1) + 1;
    const end = bytes.indexOf(10, at - from) + 1;
    const isAll = bytes.length === file.size;
    if ((start > 0 || from === 0) && (end > 0 || isAll))
      return {
        line: new TextDecoder().decode(bytes.subarray(start, end > 0 ? end - 1 : undefined)),
        start: from + start,
        end: end > 0 ? from + end : file.size,
      };
  }
}

/** Leaves out what is torn. */
function read<Record>(file: File): Record[] {
  const bytes = new Uint8Array(file.size);
  file.read(0, bytes);
  return new TextDecoder()
    .decode(bytes)
    .split('\n')
    .flatMap(parse<Record>);
}

function parse<Record>(line: string): Record[] {
  const space = line.indexOf(' ');
  const json = line.slice(space + 1);
  return Number(line.slice(0, space)) === checksum(json) ? [JSON.parse(json)] : [];
}

function checksum(text: string): number {
  let sum = 0x811c9dc5 ^ text.length;
  for (const letter of text) sum = Math.imul(sum ^ letter.codePointAt(0)!, 0x01000193);
  return sum >>> 0;
}

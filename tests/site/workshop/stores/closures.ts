// A correct store written with closures. Files are lines of JSON, each with a checksum. Every key
// has an entry in an index, which is a separate file. Snapshots keep overwritten values, and
// transactions validate by repeating their reads.

import type { Files } from 'ferrisdb';

type Value = string | null;
type Row = [key: string, value: Value];
type Place = [key: string, offset: number, length: number];
interface Table {
  id: number;
  places?: Place[];
}

export const open = (files: Files) => {
  let tables: Table[] = [];
  let logs: string[] = [];
  let memory: Record<string, Value> = Object.create(null);
  let nextId = 1;
  const savers = new Set<Map<string, Value>>();

  // The newest list that can be read says which files there are.
  for (const name of files.list()) nextId = Math.max(nextId, Number(name.split('-')[1]) + 1);
  const lists = files
    .list()
    .filter((name) => name.startsWith('list-'))
    .sort((a, b) => Number(b.split('-')[1]) - Number(a.split('-')[1]));
  for (const list of lists) {
    const [found] = linesOf(files, list);
    if (!found) continue;
    const { tableIds, logNames } = found as { tableIds: number[]; logNames: string[] };
    tables = tableIds.map((id) => ({ id }));
    logs = logNames;
    break;
  }
  for (const log of logs) {
    for (const rows of linesOf(files, log) as Row[][])
      for (const [key, value] of rows) memory[key] = value;
  }
  let log = files.create(`log-${nextId++}`);
  logs.push(log.name);
  remember();

  function remember() {
    files.syncDirectory();
    const list = files.create(`list-${nextId++}`);
    list.append(line({ tableIds: tables.map(({ id }) => id), logNames: logs }));
    list.sync();
    files.syncDirectory();
    const needed = new Set([list.name, ...logs]);
    for (const { id } of tables) needed.add(`rows-${id}`).add(`index-${id}`);
    for (const name of files.list()) if (!needed.has(name)) files.delete(name);
  }

  function write(rows: Row[]) {
    log.append(line(rows));
    log.sync();
    for (const [key, value] of rows) {
      for (const saved of savers) if (!saved.has(key)) saved.set(key, get(key) ?? null);
      memory[key] = value;
    }
  }

  function placesOf(table: Table): Place[] {
    table.places ??= linesOf(files, `index-${table.id}`)[0] as Place[];
    return table.places;
  }

  function rowAt(table: Table, [, offset, length]: Place): Row {
    const bytes = new Uint8Array(length);
    files.open(`rows-${table.id}`).read(offset, bytes);
    return parsed(new TextDecoder().decode(bytes))[0] as Row;
  }

  function get(key: string): string | undefined {
    if (key in memory) return memory[key] ?? undefined;
    for (const table of [...tables].reverse()) {
      const places = placesOf(table);
      let [low, high] = [0, places.length];
      while (low < high) {
        const middle = (low + high) >> 1;
        if ((places[middle] as Place)[0] < key) low = middle + 1;
        else high = middle;
      }
      const place = places[low];
      if (place?.[0] === key) return rowAt(table, place)[1] ?? undefined;
    }
    return undefined;
  }

  function* scan(from = '', to?: string) {
    const keys = new Set(Object.keys(memory));
    for (const table of tables) for (const [key] of placesOf(table)) keys.add(key);
    for (const key of [...keys].sort()) {
      if (key < from || (to !== undefined && key >= to)) continue;
      const value = get(key);
      if (value !== undefined) yield { key, value };
    }
  }

  function makeTable(rows: Row[]): Table {
    const table: Table = { id: nextId++, places: [] };
    const file = files.create(`rows-${table.id}`);
    for (const row of rows) {
      const bytes = line(row);
      placesOf(table).push([row[0], file.size, bytes.length]);
      file.append(bytes);
    }
    file.sync();
    const index = files.create(`index-${table.id}`);
    index.append(line(table.places));
    index.sync();
    return table;
  }

  function switchTo(changed: Table[]) {
    tables = changed;
    memory = Object.create(null);
    log = files.create(`log-${nextId++}`);
    logs = [log.name];
    remember();
  }

  function flush() {
    const rows = Object.entries(memory).sort(([a], [b]) => (a < b ? -1 : 1));
    if (rows.length > 0) switchTo([...tables, makeTable(rows)]);
  }

  function compact() {
    switchTo([makeTable([...scan()].map(({ key, value }) => [key, value]))]);
  }

  function snapshot() {
    const saved = new Map<string, Value>();
    savers.add(saved);
    return {
      get: (key: string) => (saved.has(key) ? saved.get(key) : get(key)),
      scan(from = '', to?: string) {
        const then = new Map<string, Value>();
        for (const { key, value } of scan(from, to)) then.set(key, value);
        for (const [key, value] of saved)
          if (key >= from && (to === undefined || key < to)) then.set(key, value);
        return [...then].filter(([, value]) => value !== null).sort(([a], [b]) => (a < b ? -1 : 1));
      },
      close: () => savers.delete(saved),
    };
  }

  function begin() {
    const then = snapshot();
    const writes = new Map<string, Value>();
    const checks: (() => boolean)[] = [];
    return {
      put: (key: string, value: string) => writes.set(key, value),
      delete: (key: string) => writes.set(key, null),
      get(key: string) {
        if (writes.has(key)) return writes.get(key);
        const value = then.get(key) ?? undefined;
        checks.push(() => get(key) === value);
        return value;
      },
      scan(from = '', to?: string) {
        const found = new Map(then.scan(from, to));
        const text = JSON.stringify([...found]);
        checks.push(
          () => JSON.stringify([...scan(from, to)].map(({ key, value }) => [key, value])) === text,
        );
        for (const [key, value] of writes)
          if (key >= from && (to === undefined || key < to)) found.set(key, value);
        return [...found]
          .filter(([, value]) => value !== null)
          .sort(([a], [b]) => (a < b ? -1 : 1));
      },
      commit() {
        then.close();
        if (!checks.every((stillSo) => stillSo())) return false;
        if (writes.size > 0) write([...writes]);
        return true;
      },
    };
  }

  return {
    get,
    scan,
    flush,
    compact,
    snapshot,
    begin,
    put: (key: string, value: string) => write([[key, value]]),
    delete: (key: string) => write([[key, null]]),
  };
};

/** `sum json\n` */
function line(value: unknown): Uint8Array {
  const text = JSON.stringify(value);
  return new TextEncoder().encode(`${sumOf(text)} ${text}\n`);
}

function linesOf(files: Files, name: string): unknown[] {
  const file = files.open(name);
  const bytes = new Uint8Array(file.size);
  file.read(0, bytes);
  return parsed(new TextDecoder().decode(bytes));
}

/** Up to the first line that is damaged. */
function parsed(lines: string): unknown[] {
  const values: unknown[] = [];
  for (const text of lines.split('\n')) {
    const space = text.indexOf(' ');
    const json = text.slice(space + 1);
    if (space < 0 || text.slice(0, space) !== sumOf(json)) break;
    values.push(JSON.parse(json));
  }
  return values;
}

function sumOf(text: string): string {
  let sum = 5381;
  for (let at = 0; at < text.length; at++) sum = (Math.imul(sum, 33) ^ text.charCodeAt(at)) >>> 0;
  return sum.toString(36);
}

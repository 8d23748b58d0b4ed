// Mistakes that show only above some size, such as a store that remembers its last 100 commits.
// Each is a list of text replacements in the solution of the step that must reject it.

import type { Mutant } from './mutate.ts';

type Change = readonly [from: string | RegExp, to: string];
type Bugs = Readonly<Record<string, readonly Change[]>>;

/** Builds a bug for a small limit and for a large one. */
const limited = (name: string, changes: (limit: number) => readonly Change[]): Bugs =>
  Object.fromEntries([8, 100].map((limit) => [name.replace('N', `${limit}`), changes(limit)]));

const LINES = "split('\\n')";
const FRAMES = 'unframe(read(this.log))';
const SUM = 'for (const byte of bytes)';
const REMEMBER = 'this.memory.set(key, value);\n  }\n\n  get';
const FLUSHED = 'sorted(this.memory)';
const COMPACT = 'compact() {';
const PINNED = '[...this.snapshots]';
const RECORDED = 'this.commits.push(entries.map(([key]) => key));';
const HISTORY = 'this.store.commits.slice(this.known)';
const READS = 'this.looked.some(';
const COMMIT = 'this.store.write(...this.writes);';

const BUGS: Readonly<Record<number, Bugs>> = {
  1: {
    ...limited('searches the last N lines', (n) => [[LINES, `${LINES}.slice(-${n + 1})`]]),
    ...limited('searches the first N lines', (n) => [[LINES, `${LINES}.slice(0, ${n})`]]),
    'reads the first 4,096 bytes': [['(this.log.size)', '(Math.min(this.log.size, 4096))']],
    'starts a new log after 100 restarts': [
      [
        'this.log = files.exists',
        `files.create('run ' + files.list().length);
         if (files.list().length > 100) files.delete('log');
         this.log = files.exists`,
      ],
    ],
  },
  2: {
    'has a one-byte key length': [['(0, k.length)', '(0, k.length & 0xff)']],
    'has a two-byte key length': [['(0, k.length)', '(0, k.length & 0xffff)']],
    'has a two-byte value length': [['(4, v.length)', '(4, v.length & 0xffff)']],
    'compares the first 100 characters of keys': [
      ['k === key', 'k.slice(0, 100) === key.slice(0, 100)'],
    ],
    'splits characters between pieces of 4,096 bytes': [
      [
        'new TextDecoder().decode(bytes.subarray(from, to))',
        `{
         let text = '';
         for (let at = from; at < to; at += 4096)
           text += new TextDecoder().decode(bytes.subarray(at, Math.min(to, at + 4096)));
         return text;
       }`,
      ],
    ],
    'decodes the first 256 records': [
      ['decode(read(this.log))', 'decode(read(this.log)).take(256)'],
    ],
  },
  3: {
    'checksums the first 64 bytes': [[SUM, 'for (const byte of bytes.subarray(0, 64))']],
    'checksums the first 1,024 bytes': [[SUM, 'for (const byte of bytes.subarray(0, 1024))']],
    'verifies the last 512 bytes of the log': [
      ['view.getUint32(at) !==', 'end > bytes.length - 512 && view.getUint32(at) !=='],
    ],
    'verifies the first 16 records': [
      ['let at = 0; at + 8', 'let at = 0, count = 0; at + 8'],
      ['view.getUint32(at) !==', 'count++ < 16 && view.getUint32(at) !=='],
    ],
    'reads the first 100 records': [[FRAMES, `${FRAMES}.take(100)`]],
  },
  4: {
    ...limited('reads the last N logs', (n) => [['names.map(', `names.slice(-${n}).map(`]]),
    'stops reading at the fourth torn log': [
      [
        'for (const log of this.logs)',
        `const isTorn = (log) => unframe(read(log)).reduce((sum, { length }) => sum + length + 8, 0) < log.size;
       let torn = 0;
       for (const log of this.logs) if ((torn += Number(isTorn(log))) < 4)`,
      ],
    ],
    'pads file numbers to two digits': [['padStart(6', 'padStart(2']],
    'syncs the first 4,096 bytes of a log': [['log.sync();', 'if (log.size < 4096) log.sync();']],
    'syncs the names of the first 8 logs': [
      ['files.syncDirectory();', 'if (names.length < 8) files.syncDirectory();'],
    ],
  },
  5: {
    ...limited('scans the first N keys', (n) => [['keys.sort()', `keys.sort().slice(0, ${n})`]]),
    'evicts keys from a memtable of 256': [
      [
        REMEMBER,
        `if (this.memory.size >= 256) this.memory.delete(this.memory.keys().next().value);
         ${REMEMBER}`,
      ],
    ],
    'replays the first 100 records of a log': [['open(name))))', 'open(name))).take(100))']],
    'sorts by the first 16 characters': [
      ['keys.sort()', 'keys.sort((a, b) => (a.slice(0, 16) < b.slice(0, 16) ? -1 : 1))'],
    ],
  },
  6: {
    ...limited('searches the last N tables', (n) => [
      ['this.tables.map(', `this.tables.slice(-${n}).map(`],
    ]),
    ...limited('scans the last N tables', (n) => [
      ['this.tables.flatMap(', `this.tables.slice(-${n}).flatMap(`],
    ]),
    'flushes the first 100 entries': [[FLUSHED, `${FLUSHED}.slice(0, 100)`]],
    'deletes only the newest log': [
      ['this.memory.clear();\n    this.log', 'this.memory.clear(); const old = this.log; this.log'],
      ["name.endsWith('.log') && name !== this.log.name", 'name === old.name'],
    ],
    'does not sync the footer of a large table': [
      ['file.sync();\n  files.sync', 'if (entries.length < 20) file.sync();\n  files.sync'],
    ],
  },
  7: {
    ...limited('indexes the last N blocks', (n) => [
      ['joined(index)', `joined(index.slice(-${n}))`],
    ]),
    'flushes the first 256 entries': [[FLUSHED, `${FLUSHED}.slice(0, 256)`]],
    'has two-byte block offsets': [['String(file.size)]', 'String(file.size & 0xffff)]']],
    'indexes the first 16 characters of a key': [['?.[0] as string', '?.[0].slice(0, 16)']],
    'verifies only the first block': [
      [
        'unframe(read(file, from, to))',
        'unframe(read(file, from, to), from > 0 && from + 200 < to)',
      ],
      ['unframe(bytes: Uint8Array)', 'unframe(bytes: Uint8Array, isTrusted = false)'],
      ['view.getUint32(at) !==', '!isTrusted && view.getUint32(at) !=='],
    ],
    'uses only the index of the newest table': [
      [
        '(table) => table.get(key)',
        '(table) => (table === this.tables.at(-1) ? table : new Map(table.entries())).get(key)',
      ],
    ],
  },
  8: {
    ...limited('flushes the first N tombstones', (n) => [
      [FLUSHED, `${FLUSHED}.filter(([, value]) => value !== null || kept++ < ${n})`],
      ['flush() {', 'flush() { let kept = 0;'],
    ]),
    ...limited('keeps a tombstone only for the last N tables', (n) => [
      [
        FLUSHED,
        `${FLUSHED}.filter(([key, value]) =>
           value !== null || this.tables.slice(-${n}).some((table) => table.get(key) !== undefined))`,
      ],
    ]),
    'scans at most 16 blocks of a range': [
      ['this.index[next]?.[1]', 'this.index[next > first + 16 ? first + 16 : next]?.[1]'],
    ],
  },
  9: {
    ...limited('compacts the last N tables and deletes all', (n) => [
      [COMPACT, `${COMPACT} const all = this.tables; this.tables = all.slice(-${n});`],
      ['replaced = this.tables', 'replaced = all'],
    ]),
    ...limited('drops tombstones while merging the last N tables', (n) => [
      [COMPACT, `${COMPACT} const older = this.tables.splice(0, this.tables.length - ${n});`],
      ['this.tables = [writeTable', 'this.tables = [...older, writeTable'],
    ]),
    'compacts the first 256 entries': [['this.scan())]', 'this.scan().slice(0, 256))]']],
    'deletes the first 8 replaced tables': [['of replaced)', 'of replaced.slice(0, 8))']],
  },
  10: {
    ...limited('lists the last N files', (n) => [['...names]', `...names.slice(-${n})]`]]),
    'reads the first 1,024 bytes of a manifest': [
      ['read(files.open(name))', 'read(files.open(name)).subarray(0, 1024)'],
    ],
    'does not sync a manifest of several sectors': [
      ['list.sync();', 'if (list.size <= 512) list.sync();'],
    ],
    'deletes tables early if there are more than 8': [
      [
        'this.tables = tables;',
        `for (const old of this.tables.slice(8))
           if (!tables.includes(old)) this.files.delete(old.file.name);
         this.tables = tables;`,
      ],
    ],
    'syncs only a table of one block': [['  file.sync();', 'if (index.length < 2) file.sync();']],
  },
  11: {
    ...limited('pins the tables of the last N snapshots', (n) => [
      [PINNED, `${PINNED}.slice(-${n})`],
    ]),
    'pins the tables of the oldest and the newest two snapshots': [
      [PINNED, `${PINNED}.filter((_, at, all) => at === 0 || at >= all.length - 2)`],
    ],
    ...limited('pins the first N tables of a snapshot', (n) => [
      ['=> tables.map(', `=> tables.slice(0, ${n}).map(`],
    ]),
    'shares a memtable of more than 100 keys': [
      ['new Map(memory)', 'memory.size > 100 ? memory : new Map(memory)'],
    ],
    'releases a snapshot after 16 manifests': [
      [PINNED, `${PINNED}.filter((view) => (view.age = (view.age ?? 0) + 1) <= 16)`],
    ],
    'never releases the ninth open snapshot': [
      ['const snapshot =', 'const isKept = this.snapshots.size === 8; const snapshot ='],
      ['() => this.snapshots.delete', '() => isKept || this.snapshots.delete'],
    ],
  },
  12: {
    'records the first key of a commit': [[RECORDED, 'this.commits.push([entries[0][0]]);']],
    'records the last key of a commit': [[RECORDED, 'this.commits.push([entries.at(-1)[0]]);']],
    'records the first and the last key of a commit': [
      [RECORDED, 'this.commits.push([entries[0][0], entries.at(-1)[0]]);'],
    ],
    'records no deletes in a commit of several keys': [
      [
        'entries.map(([key]) => key)',
        'entries.flatMap(([k, v]) => (v === null && entries[1] ? [] : [k]))',
      ],
    ],
    ...limited('records the first N keys of a commit', (n) => [
      ['commits.push(entries', `commits.push(entries.slice(0, ${n})`],
    ]),
    ...limited('checks the last N commits', (n) => [[HISTORY, `${HISTORY}.slice(-${n})`]]),
    ...limited('checks the first N commits', (n) => [[HISTORY, `${HISTORY}.slice(0, ${n})`]]),
    'aborts after 100 unrelated commits': [
      ['if (written.some', 'if (written.length > 100 || written.some'],
    ],
    'has one-byte commit numbers': [['= store.commits.length', '= store.commits.length & 0xff']],
    'forgets its commits at the fifth table': [
      [
        'replace(tables: Table[]) {',
        'replace(tables: Table[]) { if (tables.length === 5) this.commits.fill([]);',
      ],
    ],
    'records the first 32 characters of a key': [
      ['([key]) => key))', '([key]) => key.slice(0, 32)))'],
    ],
    'validates the first read': [[READS, 'this.looked.slice(0, 1).some(']],
    ...limited('validates the last N reads', (n) => [[READS, `this.looked.slice(-${n}).some(`]]),
    'treats more than 16 reads as a full scan': [[READS, `this.looked.length > 16 || ${READS}`]],
    'validates the first 100 rows of a scan': [
      [
        'this.looked.push(to === undefined ? [from] : [from, to]);',
        'this.looked.push([from, this.snapshot.scan(from, to)[100]?.[0] ?? to]);',
      ],
    ],
    'validates 8 open transactions': [
      [
        'this.known = store.commits.length;',
        'this.known = store.snapshots.size > 8 ? Infinity : store.commits.length;',
      ],
    ],
    ...limited('commits in records of N writes', (n) => [
      [
        COMMIT,
        `for (let at = 0; at < this.writes.size; at += ${n})
           this.store.write(...[...this.writes].slice(at, at + ${n}));`,
      ],
    ]),
    'commits the first 256 writes': [
      [COMMIT, 'this.store.write(...[...this.writes].slice(0, 256));'],
    ],
    'reads its last 16 writes': [
      ['...this.writes]), tables', '...[...this.writes].slice(-16)]), tables'],
    ],
  },
};

export function sizeBugsOf(step: number, solution: string): Pick<Mutant, 'name' | 'code'>[] {
  return Object.entries(BUGS[step] ?? {}).map(([name, changes]) => ({
    name: `size: ${name}`,
    code: changes.reduce((code, [from, to]) => {
      const changed = code.replace(from, () => to);
      if (changed === code) throw new Error(`Solution ${step} has no ${from}.`);
      return changed;
    }, solution),
  }));
}

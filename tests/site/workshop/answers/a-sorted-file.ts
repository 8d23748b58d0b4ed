import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, flushEvery, solutionOf } from './solution.ts';

const SOLUTION = solutionOf(6);

/** One table that holds everything: each flush writes it anew. It is found by the highest number. */
const oneTable = `
  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
  const sumOf = (text) => [...text].reduce((sum, c) => (sum * 31 + c.codePointAt(0)) % 1000000007, 7);
  const lineOf = (entry) => encoder.encode(sumOf(JSON.stringify(entry)) + ' ' + JSON.stringify(entry) + '\\n');
  function* entriesOf(file) {
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    for (const line of decoder.decode(bytes).split('\\n')) {
      const at = line.indexOf(' ');
      if (line.slice(0, at) !== String(sumOf(line.slice(at + 1)))) return;
      yield JSON.parse(line.slice(at + 1));
    }
  }
  const order = ([a], [b]) => (a < b ? -1 : 1);

  export function open(files) {
    const memory = new Map();
    let number = 1 + Math.max(0, ...files.list().map((name) => parseInt(name.slice(1))));
    let table, log;
    // A table is whole if the log that came after it exists.
    const logs = files.list().filter((name) => name[0] === 'l');
    const tableName = files.list().filter((name) => name[0] === 't' && files.exists('l' + name.slice(1))).pop();
    if (tableName) table = files.open(tableName);
    for (const name of logs)
      if (!tableName || name.slice(1) >= tableName.slice(1))
        for (const [key, value] of entriesOf(files.open(name))) memory.set(key, value);
    const fileName = (kind) => kind + String(number).padStart(9, '0');
    function begin() {
      log = files.create(fileName('l'));
      files.syncDirectory();
      number++;
    }
    begin();
    const store = {
      put(key, value) {
        log.append(lineOf([key, value]));
        log.sync();
        memory.set(key, value);
      },
      get: (key) => memory.get(key) ?? (table && new Map(entriesOf(table)).get(key)),
      scan(from = '', to) {
        return [...new Map([...(table ? entriesOf(table) : []), ...memory])]
          .sort(order)
          .filter(([key]) => key >= from && (to === undefined || key < to));
      },
      flush() {
        const old = files.list();
        const next = files.create(fileName('t'));
        for (const entry of store.scan()) next.append(lineOf(entry));
        next.sync();
        files.syncDirectory();
        begin();
        table = next;
        memory.clear();
        for (const name of old) files.delete(name);
      },
    };
    return store;
  }`;

/** The lines of `flush` in another order. */
const DELETE = /\n {4}for \(const name of this\.files\.list\(\)\)\n\s*if .*\n/;

export const aSortedFile: StepAnswers = {
  step: 6,
  right: {
    'one table, written anew each time': oneTable,
  },
  variants: {
    'an automatic flush every 10 writes': changed(SOLUTION, flushEvery(10)),
    'an empty flush writes an empty table': changed(SOLUTION, [
      'if (this.memory.size === 0) return;',
      '',
    ]),
  },
  wrong: {
    'as before': [solutionOf(5), 'The store that open returns has no method flush.'],
    'flush does nothing': [
      changed(solutionOf(5), ['get(key', 'flush() {}\n  get(key']),
      /After 150 × put, a restart, 150 × put, 1 × flush, the files occupy [\d,]+ bytes\. The limit is 20,000: delete all old logs once/,
    ],
    'the log is deleted before the table is durable': [
      changed(
        SOLUTION,
        [DELETE, '\n'],
        [
          'this.tables.push(writeTable',
          'for (const name of this.files.list()) if (name.endsWith(".log")) this.files.delete(name);\n    this.files.syncDirectory();\n    this.tables.push(writeTable',
        ],
      ),
      'After the power cut, get("bo") returns undefined. The put was acknowledged, so the value should be "2".',
    ],
    'the table is not synced': [
      changed(
        SOLUTION,
        [/file\.sync\(\);\n\s*(?=file\.append\(ending)/, ''],
        [/(file\.append\(ending.*\n)\s*file\.sync\(\);/, 'file.append(ending(name));'],
      ),
      /had not been synced/,
    ],
    'the name of the table is not synced': [
      changed(
        SOLUTION,
        [/files\.syncDirectory\(\);\n\s*return new Table/, 'return new Table'],
        [
          'this.log = this.newLog();\n    for',
          "this.log = this.files.create(this.newName('log'));\n    for",
        ],
      ),
      /After the power cut, .*(?:syncDirectory|throws)/,
    ],
    'half a table is taken for a whole one': [
      changed(SOLUTION, ['else if (isWhole(file))', 'else']),
      'After the power cut, get("bo") returns undefined',
    ],
    'an older table hides a newer one': [
      changed(SOLUTION, ['inTables.findLast(', 'inTables.find(']),
      /get\("(?:ada|bo)"\) returns "\d", but should return|an old value/,
    ],
    'scan forgets the tables': [
      changed(SOLUTION, [
        /const all = new Map\(this\.tables.*/,
        'const all = new Map<string, string>();',
      ]),
      'scan() omits the key "ada", whose value is "5".',
    ],
    'the tables are read when it opens': [
      changed(SOLUTION, [
        'this.tables.push(new Table(file));',
        'this.tables.push(new Table(file)); read(file);',
      ]),
      /open reads [\d,]+ of the [\d,]+ bytes in the file "000002\.table"/,
      'open reads',
    ],
    'a table drops empty values': [
      changed(SOLUTION, [
        'sorted(this.memory))',
        'sorted(this.memory).filter(([, value]) => value))',
      ]),
      'get("empty") returns undefined, but should return "".',
    ],
    'the log stays': [
      changed(SOLUTION, [DELETE, '\n']),
      /the files occupy [\d,]+ bytes/,
      'reclaims',
    ],
  },
};

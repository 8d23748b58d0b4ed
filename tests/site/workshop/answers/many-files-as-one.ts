import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';
import { binarySearchStore, denseIndexStore, multiVersionStore } from './stores.ts';

const SOLUTION = solutionOf(8);
const PUSH_TABLE =
  "this.tables.push(writeTable(this.files, this.newName('table'), sorted(this.memory)));";

export const manyFilesAsOne: StepAnswers = {
  step: 8,
  right: {
    'deleted keys as null, all in closures': denseIndexStore,
    'heads of sorted runs, merged as a generator': multiVersionStore,
    'entries put into a sorted array, the newest last': binarySearchStore,
  },
  variants: {
    'the newest table is the first in the list': changed(
      SOLUTION,
      ['this.tables.push(new Table(file))', 'this.tables.unshift(new Table(file))'],
      [PUSH_TABLE, PUSH_TABLE.replace('push', 'unshift')],
      ['this.tables.toReversed()', 'this.tables'],
      ['this.tables.flatMap(', 'this.tables.toReversed().flatMap('],
    ),
  },
  wrong: {
    'as before': [solutionOf(7), /The store that open returns has no method delete\./],
    'a deleted key is only left out': [
      changed(
        SOLUTION,
        ['this.memory.set(...entry);', 'this.memory.delete(entry[0]);'],
        [/write\(key, null\)/, 'memory.delete(key)'],
      ),
      /get\("\w+"\) returns "\d", although the key was deleted/,
    ],
    'a flush leaves deleted keys out': [
      changed(SOLUTION, [
        'sorted(this.memory)));',
        'sorted(this.memory).filter(([, value]) => value !== null)));',
      ]),
      /get\("\w+"\) returns "\d".*should (?:be|return) undefined/,
    ],
    'a deleted key is looked for in older tables': [
      changed(SOLUTION, [
        'found === undefined ? table.get(key) : found',
        'found ?? table.get(key)',
      ]),
      /get\("\w+"\) returns "\d".*should (?:be|return) undefined/,
    ],
    'an empty value in a table is read as a tombstone': [
      changed(SOLUTION, [
        '.get(key);\n  }\n\n  /** Reads only',
        '.get(key) === "" ? null : new Map(this.scan(key)).get(key);\n  }\n\n  /** Reads only',
      ]),
      /get\(".*"\) returns undefined.* should (?:be|return) ""/,
      'random',
    ],
    'the oldest value wins': [
      changed(SOLUTION, ['this.tables.toReversed()', 'this.tables']),
      /get\("\w+"\) returns "\d", (?:an old value|but should return)/,
    ],
    'a flush writes everything again': [
      changed(SOLUTION, [
        PUSH_TABLE,
        `const all = new Map([...this.tables.flatMap((table) => table.scan('')), ...this.memory]);
         const old = this.tables;
         this.tables = [writeTable(this.files, this.newName('table'), sorted(all))];
         for (const { file } of old) this.files.delete(file.name);`,
      ]),
      /flush\(\) writes [\d,]+ bytes to disk\. The limit is 20,000: leave the older tables as they are/,
      'only the new entries',
    ],
    'a flush does not clear the memtable': [
      changed(SOLUTION, [/this\.memory\.clear\(\);(?=\n *this\.log =)/, '']),
      /flush\(\) writes [\d,]+ bytes to disk/,
      'only the new entries',
    ],
    'a scan reads every table': [
      changed(SOLUTION, ['table.scan(from, to)', "table.scan('')"]),
      /scan\(.*\) reads [\d,]+ of the .* The limit is 20,000/,
      'short scan',
    ],
    'a reversed range reads a negative number of bytes': [
      changed(SOLUTION, ['if (to !== undefined && to <= from) return [];', '']),
      /scan\("z", "a"\) throws: RangeError.* the range is empty/,
      'reversed',
    ],
  },
};

import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';
import { binarySearchStore, denseIndexStore, multiVersionStore } from './stores.ts';

const SOLUTION = solutionOf(9);
const ONE_TABLE = 'this.tables = [writeTable(this.files, name, this.scan())];';
const DELETE_REPLACED = 'for (const { file } of replaced) this.files.delete(file.name);';

export const compaction: StepAnswers = {
  step: 9,
  right: {
    'all into one, key by key': denseIndexStore,
    'a flush that takes the place of all tables': binarySearchStore,
    'the two newest tables': multiVersionStore,
  },
  variants: {
    'the two oldest tables': changed(
      multiVersionStore,
      ['this.tables.slice(-2)', 'this.tables.slice(0, 2)'],
      ['const isOldest = this.tables.length === 2;', 'const isOldest = true;'],
      ['this.tables.splice(-2, 2,', 'this.tables.splice(0, 2,'],
    ),
  },
  wrong: {
    'as before': [solutionOf(8), /The store that open returns has no method compact\./],
    'files are deleted before they are read': [
      changed(
        SOLUTION,
        [ONE_TABLE, DELETE_REPLACED + ONE_TABLE],
        [/\n.*of replaced\).*(?=\n {2}\})/, ''],
      ),
      /compact\(\) throws: FerrisError: FERRIS_CLOSED: /,
    ],
    'what is in memory is forgotten': [
      changed(SOLUTION, [ONE_TABLE, `this.memory.clear(); ${ONE_TABLE}`]),
      /get\("ada"\) returns undefined, but should return "5"/,
    ],
    'deleted keys are kept for good': [
      changed(SOLUTION, [
        'this.scan())];',
        `sorted(new Map([...this.tables.flatMap((table) => table.scan('')), ...this.memory])))];`,
      ]),
      /25 × compact, the files occupy [\d,]+ bytes\. The limit is 8,000: .* drop a tombstone once/,
    ],
    'a compaction drops empty values': [
      changed(SOLUTION, ['this.scan())];', 'this.scan().filter(([, value]) => value))];']),
      'get("empty") returns undefined, but should return "".',
    ],
    'the old files stay': [
      changed(SOLUTION, [DELETE_REPLACED, '']),
      /the files occupy [\d,]+ bytes\. The limit is 8,000/,
    ],
    'deleted keys are dropped while an older table has the key': [
      changed(multiVersionStore, [
        'const isOldest = this.tables.length === 2;',
        'const isOldest = true;',
      ]),
      'scan() returns the key "ada" with the value "5", but that key should not exist.',
    ],
  },
};

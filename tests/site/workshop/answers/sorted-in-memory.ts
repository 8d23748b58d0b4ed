import type { StepAnswers } from '../answers.extended.test.ts';
import { copying, skipping } from './recovery.ts';
import { changed, solutionOf } from './solution.ts';
import { flushesWhenFull } from './stores.ts';

const SOLUTION = solutionOf(5);

/** The store of the solution with another `scan`. */
const scan = (body: string) =>
  changed(SOLUTION, [
    /scan\(from = ''[\s\S]*?\n {2}\}/,
    `scan(from = '', to?: string) { ${body} }`,
  ]);

/** A store that keeps an array of pairs in their order, and finds its place by halving. */
const halving = changed(copying, [
  /return \{\s*put[\s\S]*/,
  `const all = [...entries].sort(([a], [b]) => (a > b ? 1 : -1));
     const placeOf = (key) => {
       let [low, high] = [0, all.length];
       while (low < high) {
         const middle = (low + high) >> 1;
         if (all[middle][0] < key) low = middle + 1;
         else high = middle;
       }
       return low;
     };
     return {
       put(key, value) {
         log.append(lineOf(key, value));
         log.sync();
         const at = placeOf(key);
         all.splice(at, all[at]?.[0] === key ? 1 : 0, [key, value]);
       },
       get(key) {
         const entry = all[placeOf(key)];
         return entry?.[0] === key ? entry[1] : undefined;
       },
       scan: (from, to) => all.slice(placeOf(from ?? ''), to === undefined ? all.length : placeOf(to)),
     };
   };`,
]);

export const sortedInMemory: StepAnswers = {
  step: 5,
  right: {
    'a full memtable is flushed automatically': flushesWhenFull,
    'a sorted array': halving,
    'a generator of objects': changed(
      scan(`
        for (const key of [...this.memory.keys()].sort())
          if (key >= from && (to === undefined || key < to)) yield { key, value: this.memory.get(key) };`),
      ['scan(', '*scan('],
    ),
    'another Map': scan(`
      const found = new Map();
      for (const [key, value] of [...this.memory].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)))
        if (!(key < from) && !(key >= to)) found.set(key, value);
      return found;`),
  },
  wrong: {
    'as before': [solutionOf(4), 'The store that open returns has no method scan.'],
    'in the order in which they came': [
      scan('return [...this.memory].filter(([key]) => key >= from && (!to || key < to));'),
      'scan() returns the key "bo" before "ada", but "ada" sorts first.',
    ],
    'pairs sorted as text': [
      scan('return [...this.memory].sort().filter(([key]) => key >= from && (!to || key < to));'),
      'scan() returns the key "ada bo" before "ada", but "ada" sorts first.',
    ],
    'as a dictionary sorts': [
      scan(`return [...this.memory].sort(([a], [b]) => a.localeCompare(b))
        .filter(([key]) => key >= from && (!to || key < to));`),
      /scan\(\) returns the key "[ab]" before "B", but "B" sorts first\./,
    ],
    'the end is part of it': [
      scan(`return [...this.memory].sort(([a], [b]) => (a < b ? -1 : 1))
        .filter(([key]) => key >= from && (!to || key <= to));`),
      'scan("bo", "di") returns the key "di", which is outside the range, because the upper bound is exclusive.',
    ],
    'keys alone': [
      scan(
        'return [...this.memory.keys()].sort().filter((key) => key >= from && (!to || key < to));',
      ),
      'among its entries, not [key, value].',
    ],
    'get still reads the log': [
      changed(skipping, [
        'get:',
        `scan(from = '', to = '\\uffff') {
        const all = new Map(linesOf(log).map(entryOf).filter(Boolean));
        return [...all].sort(([a], [b]) => (a < b ? -1 : 1)).filter(([key]) => key >= from && key < to);
      },
      get:`,
      ]),
      /get\("ada"\) reads (\d+) of the \1 bytes in the file "log"/,
    ],
    'memory begins empty': [
      changed(SOLUTION, [/for \(const name of names\)[\s\S]*?;\n/, '']),
      'After a restart, get("ada") returns undefined.',
    ],
    'a reversed range is an error': [
      scan(
        'if (from > to) throw new Error("bad range"); return [...this.memory].filter(([key]) => key >= from && !(key >= to)).sort();',
      ),
      'bad range. When from is greater than to, the range is empty',
      'reversed',
    ],
  },
};

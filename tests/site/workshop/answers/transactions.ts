import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';
import {
  binarySearchStore,
  compactsAutomatically,
  denseIndexStore,
  flushesOften,
  flushesWhenFull,
  multiVersionStore,
} from './stores.ts';

const SOLUTION = solutionOf(12);
const CONFLICT = 'written.some((key) => this.looked.some((range) => isIn(key, ...range)))';
const RECORD_READ = 'this.looked.push(to === undefined ? [from] : [from, to]);';
const GET = /return this\.scan\(key, .*;/;
const MISSED_CONFLICT = /t\d\.commit\(\) returns true, although t\d read "\w" as /;

export const transactions: StepAnswers = {
  step: 12,
  right: {
    'everything is read again, and compared': denseIndexStore,
    'the first committer wins, with what was read': multiVersionStore,
    'an open transaction gathers what others write': binarySearchStore,
    'a full memtable is flushed automatically': flushesWhenFull,
    'frequent automatic flushes, and compaction in pairs': flushesOften,
    'automatic compaction, and a flush on open': compactsAutomatically,
  },
  variants: {
    'one that only reads always commits': changed(SOLUTION, [
      'this.snapshot.close();',
      'this.snapshot.close();\n if (this.writes.size === 0) return true;',
    ]),
    'keys that are written blindly are in conflict, too': changed(SOLUTION, [
      CONFLICT,
      `(${CONFLICT} || written.some((key) => this.writes.has(key)))`,
    ]),
  },
  wrong: {
    'as before': [solutionOf(11), /The store that open returns has no method begin\./],
    'each write is a record': [
      changed(SOLUTION, [
        'this.store.write(...this.writes);',
        'for (const entry of this.writes) this.store.write(entry);',
      ]),
      /only part of a commit survived: "ada" is "60", but "bo" is still "0"/,
    ],
    'it writes at once': [
      changed(SOLUTION, [
        'put(key: string, value: string) {\n    this.writes',
        'put(key: string, value: string) {\n this.store.put(key, value);\n this.writes',
      ]),
      /That write belongs to \w+, which has not committed\./,
    ],
    'it reads what the store holds now': [
      changed(SOLUTION, ['= this.snapshot;', '= this.store.now;']),
      /t\.get\("ada"\) returns "6".*the store as it was when t was created/,
    ],
    'a write is compared with what was read before it, and not after': [
      changed(
        binarySearchStore,
        ['const others = new Set<{ changed: string[] }>();', 'const others = new Set();'],
        [
          /for \(const \{ changed \} of others\).*/,
          'for (const other of others) if (entries.some(([key]) => other.isRead(key))) other.isStale = true;',
        ],
        ['const me = { changed: [] as string[] };', 'const me = { isRead: (key) => isRead(key) };'],
        ['me.changed.some(isRead)', 'me.isStale'],
        [/( *)const isRead = (.*\n.*\n)/, ''],
        [
          'const reads: Range[] = [];',
          'const reads: Range[] = []; const isRead = (key: string) => reads.some(([from, to]) => from <= key && (to === undefined || key < to));',
        ],
      ),
      't1.commit() returns true, although t1 read "ada" as "5", and the value is now "6".',
    ],
    'a range without an end has nothing in it': [
      changed(binarySearchStore, ['(to === undefined || key < to)', 'key < to']),
      /commit\(\) returns true, although t\d read/,
    ],
    'the last one wins': [
      changed(SOLUTION, [/if \(written\.some.*return false;/, '']),
      /t2\.commit\(\) returns true, although t2 read "ada" as .*write nothing and return false/,
    ],
    'only keys that both have written are in conflict': [
      changed(SOLUTION, [CONFLICT, 'written.some((key) => this.writes.has(key))']),
      /commit\(\) returns true, although t\d read/,
    ],
    'a scan remembers only the keys that it found': [
      changed(multiVersionStore, [
        /scan\(from = '', to\?: string\) \{\n *this\.ranges\.push\(\[from, to\]\);\n(.*)\n/,
        `scan(from = '', to?: string) {
           const all = new Map<string, string | undefined>(this.view.scan(from, to));
           for (const key of all.keys()) this.ranges.push([key, key + '\\0']);
        `,
      ]),
      /commit\(\) returns true, although t\d read "\w+" as undefined, and the value is now "1"/,
    ],
    'only the last read is validated': [
      changed(SOLUTION, [RECORD_READ, 'this.looked = [[from, to]];']),
      MISSED_CONFLICT,
      'random',
    ],
    'only the last scan is validated': [
      changed(SOLUTION, [
        RECORD_READ,
        `if (to !== from + '\\0') this.looked = this.looked.filter(([a, b]) => b === a + '\\0');
         ${RECORD_READ}`,
      ]),
      MISSED_CONFLICT,
      'range contains it',
    ],
    'a commit clears the history of earlier writes': [
      changed(SOLUTION, [
        'if (this.writes.size > 0)',
        'this.store.commits.fill([]);\n if (this.writes.size > 0)',
      ]),
      MISSED_CONFLICT,
      'random',
    ],
    'a scan with an upper bound does not detect phantoms': [
      changed(SOLUTION, [
        RECORD_READ,
        `if (to === undefined || to === from + '\\0') ${RECORD_READ}
         else for (const [key] of this.snapshot.scan(from, to)) this.looked.push([key, key + '\\0']);`,
      ]),
      /t\d\.commit\(\) returns true, although t\d read ".+" as undefined/,
      'random',
    ],
    'a scan in a transaction ignores its bounds': [
      changed(
        SOLUTION,
        [GET, 'return new Map(this.scan(key, key + "\\0")).get(key);'],
        ['tables).scan(from, to);', 'tables).scan();'],
      ),
      /t\d\.scan\(.+\) returns the key "\w", which is outside the range/,
      'random',
    ],
    'an aborted transaction keeps its snapshot': [
      changed(
        SOLUTION,
        ['this.snapshot.close();', ''],
        ['if (this.writes.size > 0)', 'this.snapshot.close();\n if (this.writes.size > 0)'],
      ),
      /The limit is 3,000: close the transaction’s snapshot in commit, even if it aborts/,
    ],
    'any commit since is a conflict': [
      changed(SOLUTION, [CONFLICT, 'written.length > 0']),
      /t1\.commit\(\) returns false, although no key that t1 read or wrote has changed/,
    ],
    'it never closes its snapshot': [
      changed(SOLUTION, ['this.snapshot.close();', '']),
      /The limit is 3,000: close the transaction’s snapshot in commit/,
    ],
    'commit returns nothing': [
      changed(SOLUTION, ['return true;\n  }\n}', '}\n}']),
      /commit\(\) returns undefined, not true or false\./,
    ],
    'the bounds of a reversed range are swapped': [
      changed(SOLUTION, [RECORD_READ, `if (from > to) [from, to] = [to, from]; ${RECORD_READ}`]),
      /t\.scan\("z", "a"\) returns the key.* the range is empty/,
      'reversed',
    ],
    'a reversed range conflicts with writes between its bounds': [
      changed(SOLUTION, [RECORD_READ, RECORD_READ.replace('[from, to]', '[from, to].sort()')]),
      'commit() returns false',
      'reversed',
    ],
  },
};

import type { StepAnswers } from '../answers.extended.test.ts';
import { changed, solutionOf } from './solution.ts';
import { binarySearchStore, denseIndexStore, multiVersionStore } from './stores.ts';

const SOLUTION = solutionOf(11);
const COPY = 'new View(new Map(memory), tables';
const SNAPSHOT =
  /const \{ memory, tables \} = this\.now;\n *const snapshot[\s\S]*?return snapshot;/;

export const snapshots: StepAnswers = {
  step: 11,
  right: {
    'what is overwritten is kept for those who may ask': denseIndexStore,
    'names of tables that are still read': binarySearchStore,
    'a number, and versions in the keys': multiVersionStore,
  },
  variants: {
    'a copy of everything': changed(SOLUTION, [
      SNAPSHOT,
      'return new View(new Map(this.scan()), []);',
    ]),
    'a flush, and then tables alone': changed(
      SOLUTION,
      ['snapshot(): View {', 'snapshot(): View {\n this.flush();'],
      [COPY, 'new View(new Map(), tables'],
    ),
  },
  wrong: {
    'as before': [solutionOf(10), /The store that open returns has no method snapshot\./],
    'the store itself': [
      changed(SOLUTION, [SNAPSHOT, 'return this.now;']),
      /snap\.get\("ada"\) returns "7", but should return .* the store as it was when snap was created\./,
    ],
    'it shares what is in memory': [
      changed(SOLUTION, [COPY, 'new View(memory, tables']),
      /snap\.get\("ada"\) returns "7"/,
    ],
    'it sees what was flushed later': [
      changed(SOLUTION, [
        'replace([...tables, this.table(sorted(memory))])',
        'replace((tables.push(this.table(sorted(memory))), tables))',
      ]),
      /snap\.\w+\(.*\) returns /,
    ],
    'a compaction deletes what it reads': [
      changed(SOLUTION, [' && !read.has(name)', '']),
      /snap\.\w+\(.*\) throws: FerrisError: FERRIS_CLOSED/,
    ],
    'a scan of a snapshot ignores its bounds': [
      changed(denseIndexStore, ['of scan(from, to)) then.set', 'of scan()) then.set']),
      /snap\d\.scan\(.+\) returns the key "\w", which is outside the range/,
    ],
    'closing one snapshot releases the tables of another': [
      changed(SOLUTION, ['this.snapshots.delete(snapshot)', 'this.snapshots.clear()']),
      /snap\d\.\w+\(.*\) throws: FerrisError: FERRIS_CLOSED/,
    ],
    'close does nothing': [
      changed(SOLUTION, ['() => this.snapshots.delete(snapshot)', '() => {}']),
      /the files occupy [\d,]+ bytes\. The limit is 8,000: delete the files that only closed snapshots were using/,
    ],
    'the tables of a snapshot are deleted': [
      changed(binarySearchStore, ['pinned.push(...then.tables);', '']),
      'snap.get("bo") throws: Error: your store has deleted the file "000003.table".',
    ],
    'a compaction keeps only the newest versions': [
      changed(multiVersionStore, [
        'if (!newer || isRead) kept.push(version);',
        'if (!newer) kept.push(version);',
      ]),
      'snap.scan() omits the key "ada", whose value is "5".',
    ],
    'only the store checks for a reversed range': [
      changed(
        SOLUTION,
        ['if (to !== undefined && to <= from) return [];', ''],
        ['this.now.scan(from, to)', '(from > to ? [] : this.now.scan(from, to))'],
      ),
      /snap\.scan\("z", "a"\) throws.* the range is empty/,
      'reversed',
    ],
  },
};

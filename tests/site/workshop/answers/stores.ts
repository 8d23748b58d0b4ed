// The source text of correct stores whose designs differ from the workshop's solutions. The checks
// must accept all of them.

import { readFileSync } from 'node:fs';
import { changed, solutionOf } from './solution.ts';

/** Complete stores that pass every step, in different styles. */
export const denseIndexStore = readFileSync('tests/site/workshop/stores/closures.ts', 'utf8');
export const binarySearchStore = readFileSync('tests/site/workshop/stores/halves.ts', 'utf8');
export const multiVersionStore = readFileSync('tests/site/workshop/stores/versions.ts', 'utf8');

/** The last solution, which also flushes when its memtable has 100 entries. */
export const flushesWhenFull = changed(solutionOf(12), [
  'this.commits.push(entries.map(([key]) => key));',
  `this.commits.push(entries.map(([key]) => key));
   if (this.now.memory.size >= 100) this.flush();`,
]);

/** Creates many small tables, and merges only two of them per compaction. */
export const flushesOften = changed(multiVersionStore, [
  /(?<=this\.memory\.push\(\.\.\.batch\);\n.*);/,
  '; if (this.memory.length >= 20) this.flush();',
]);

/** Every third flush merges all tables. Like LevelDB, the store flushes its log when it opens. */
export const compactsAutomatically = changed(
  binarySearchStore,
  [
    'flush: () => rewrite(memory, state.tables),',
    'flush: () => (state.tables.length < 3 ? rewrite(memory, state.tables) : store.compact()),',
  ],
  ['return store;', 'if (memory.length > 0) store.flush();\n return store;'],
);

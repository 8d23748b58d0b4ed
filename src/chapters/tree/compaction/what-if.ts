// Repeats the chapter's partial compaction and its read, with and without the check that keeps a
// tombstone above older tables.

import { importEdited } from '../../../kit/edited.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { merge, PARTIAL_COMPACTION } from './merge-scenario.ts';
import { MergeWorld } from './merge-world.ts';

const WITHOUT_THE_CHECK = {
  file: 'engine/lsm/compaction/retention.ts',
  find: 'isNeeded ||= this.#rules.isDeeper(this.key);',
  replace: '',
};

function compact(World: typeof MergeWorld) {
  const scenario: typeof merge = { ...merge, create: (context) => new World(context) };
  const { tables, key, checks, value } = resultOfRun(scenario, PARTIAL_COMPACTION).state;
  return { tables, key, checks, value };
}

export const RUNS = await recorded('what-if/compaction', async () => {
  const entry = 'src/chapters/tree/compaction/merge-world.ts';
  const edited = await importEdited<{ MergeWorld: typeof MergeWorld }>(entry, WITHOUT_THE_CHECK);
  return [compact(edited.MergeWorld), compact(MergeWorld)];
});

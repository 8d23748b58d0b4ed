<script lang="ts">
// Prediction: is a search faster if every node has the maximum height? The answer is measured on
// real lists.

import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { comparisons } from './projection.ts';
import { SOUGHT, skipList } from './scenario.ts';
import { KEYS, LEVELS, type ListAction } from './world.ts';

const actionsOf = (height: number): ListAction[] => [
  { do: 'build', heights: KEYS.map(() => height) },
  { do: 'search', key: SOUGHT },
];

function answer(): string {
  const [coins = 0, lowest = 0, highest = 0] = [
    skipList.script,
    actionsOf(1),
    actionsOf(LEVELS),
  ].map((actions) => comparisons(madeBy(skipList, actions).state));
  if (highest < coins) return 'fewer';
  return highest < lowest ? 'between' : 'more';
}

function see(): void {
  const history = { ...scriptOf(skipList), actions: actionsOf(LEVELS) };
  showRun(skipList.id, history, run(skipList, history).entries.length);
}
</script>

<Prediction
  id="skip-list/all-high"
  question="Give every node all {LEVELS} levels and search for {SOUGHT} again. How many comparisons does the search make?"
  choices={[
    {
      id: 'fewer',
      text: 'Fewer than with random heights, because every node is on the fastest level.',
      why: 'A level is fast only because it omits nodes. If every node is on the top level, that level is identical to the bottom one.',
    },
    {
      id: 'between',
      text: 'More than with random heights, but fewer than with all heights 1.',
      why: 'The top level omits no keys, so the search has to walk it one key at a time and skips nothing.',
    },
    {
      id: 'more',
      text: 'More than with all heights 1.',
      why: 'The search walks the top level one key at a time, as in a linked list. It then compares the same key again on each level as it descends.',
    },
  ]}
  {answer}
  onsee={see}
/>

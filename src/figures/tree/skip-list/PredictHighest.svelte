<script lang="ts">
// Prediction: is a search faster if every node has the maximum height? The answer is measured on
// real lists.

import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { run, scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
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
  question="Now give every node all {LEVELS} levels, and search {SOUGHT} again. How many keys are compared?"
  choices={[
    {
      id: 'fewer',
      text: 'Fewer than with the coins: every node is on the fast level.',
      why: 'A level is fast because it leaves nodes out. If everyone is on it, it is the same list as the lowest one, and the search walks all of it.',
    },
    {
      id: 'between',
      text: 'More than with the coins, fewer than with all heights 1.',
      why: 'The highest level leaves out no key, so the search goes through it key by key, and there is nothing left to skip.',
    },
    {
      id: 'more',
      text: 'More than with all heights 1.',
      why: 'The search walks the highest level key by key, as in a plain list. Then it goes down, and looks at the same key once more on each level.',
    },
  ]}
  {answer}
  onsee={see}
/>

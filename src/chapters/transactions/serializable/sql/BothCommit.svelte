<script lang="ts">
// Exercise: choose the columns of an index with which two transactions both commit.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../../kit/exercise/FigureExercise.svelte';
import { playWith, settingsOf } from '../../../../kit/play/settings.ts';
import SelectField from '../../../../kit/ui/SelectField.svelte';
import { bothCommit, SOLUTION } from './both-commit.ts';
import { COLUMNS, type RacePlayer, shipping } from './scenario.ts';
import Transactions from './Transactions.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();

const NONE = 'none';
/** Ann adds an index entry for each of the three orders that she ships. */
const SLOTS = 15;

function choose(player: RacePlayer, first: string, second: string): void {
  const columns =
    first === NONE ? [] : second === NONE || second === first ? [first] : [first, second];
  playWith(player, { columns });
}
</script>

<FigureExercise
  id="conflicts/both-commit"
  {label}
  title="Add the index that lets both commit"
  scenario={shipping}
  check={bothCommit}
  hints={[
    'Compare the orders that Ann reads with those that she writes. Any extra order can cause a conflict.',
    'Each of Bob’s orders satisfies one of Ann’s two conditions, so the index range must apply both.',
    'A scan can use a second column only if the first is compared for equality.',
  ]}
  solution={{
    actions: SOLUTION,
    message: [
      'With an index on ',
      { code: '(status, day)' },
      ', the paid orders of days 1 and 2 are adjacent, so Ann reads no others.',
    ],
  }}
  question="Which index lets both commit?"
  actions="none"
  {children}
>
  {#snippet stage(player)}
    <Transactions {player} columns={['status', 'day']} slots={SLOTS} />
  {/snippet}
  {#snippet controls(player)}
    {const [first = NONE, second = NONE] = $derived(settingsOf(player).columns)}
    <SelectField
      label="First column"
      options={[NONE, ...COLUMNS]}
      value={first}
      onchoose={(name) => choose(player, name, second)}
    />
    <SelectField
      label="Second column"
      options={[NONE, ...COLUMNS.filter((name) => first !== NONE && name !== first)]}
      value={second}
      onchoose={(name) => choose(player, first, name)}
    />
  {/snippet}
</FigureExercise>

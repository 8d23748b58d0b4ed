<script lang="ts">
// Exercise: choose the columns of an index with which two transactions both commit.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { bare } from '../../../kit/worlds/sql/events.ts';
import { bothCommit, SOLUTION } from './both-commit.ts';
import { type RacePlayer, replay, settingsOf } from './replay.ts';
import { COLUMNS, shipping } from './scenario.ts';
import { orderOf } from './state.ts';
import Transactions from './Transactions.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();

const NONE = 'none';
/** Distinguishes the numbers in these columns from the IDs of the orders. */
const PREFIXES: Readonly<Record<string, string>> = { customer_id: 'customer ', day: 'day ' };
const optionsOf = (columns: readonly string[]) =>
  [NONE, ...columns].map((name) => [name, name] as const);

function choose(player: RacePlayer, first: string, second: string): void {
  const columns =
    first === NONE ? [] : second === NONE || second === first ? [first] : [first, second];
  replay(player, { columns });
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
  question="Which orders does Ann read?"
  stageLabel="Keys"
  stageHeight="24rem"
  actions="none"
  {children}
>
  {#snippet stage(player)}
    {@const [first = NONE, second = NONE] = settingsOf(player).columns}
    <div class="settings">
      <RadioRow
        label="First column"
        options={optionsOf(COLUMNS)}
        value={first}
        onchoose={(name) => choose(player, name, second)}
      />
      {#if first !== NONE}
        <RadioRow
          label="Second column"
          options={optionsOf(COLUMNS.filter((name) => name !== first))}
          value={second}
          onchoose={(name) => choose(player, first, name)}
        />
      {/if}
    </div>
    <Transactions
      now={player.state}
      cellLabel={(key) => String(orderOf(key))}
      groupLabel={({ values }) => `${PREFIXES[first] ?? ''}${bare(values[0])}`}
    />
  {/snippet}
</FigureExercise>

<style>
.settings {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(24rem, 100%), 1fr));
  gap: var(--space-1) var(--space-6);
}
</style>

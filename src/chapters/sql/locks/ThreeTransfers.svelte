<script lang="ts">
// Exercise: make three transfers free of deadlocks in every interleaving.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { RING_OF_THREE } from './graph.ts';
import { sceneOf } from './scene.ts';
import TransactionCard from './TransactionCard.svelte';
import { neverDeadlocks, SOLUTION, swap, switchMode, threeTransfers } from './three-scenario.ts';
import WaitGraph from './WaitGraph.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();

const TITLES = ['Ann pays Bob', 'Bob pays Cy', 'Cy pays Ann'];
const HINTS = [
  'There are two different deadlocks. The first involves only T1 and T3, and only Ann’s row.',
  'Two transactions that share a lock cannot both upgrade it. Take the exclusive lock at the start.',
  'The other deadlock involves all three rows. Lock them in alphabetical order in every transaction.',
];
</script>

<FigureExercise
  id="locks/three-transfers"
  {label}
  title="Make three transfers deadlock-free"
  scenario={threeTransfers}
  check={neverDeadlocks}
  hints={HINTS}
  solution={{
    actions: SOLUTION,
    message:
      'Read Ann’s row FOR UPDATE, so that no lock is upgraded, and make T3 lock Ann’s row before Cy’s.',
  }}
  question="Can these transfers deadlock?"
  stageHeight="16rem"
  {children}
>
  {#snippet stage(player)}
    {const view = $derived(sceneOf(player))}
    <div class="stage">
      {#each TITLES as title, transaction (title)}
        {const read = $derived(
          player.state.programs[transaction]?.find(({ verb }) => verb === 'SELECT'),
        )}
        {const onmove = $derived((at: number) =>
          player.act(swap(transaction, Math.max(at - 1, 0))),
        )}
        <TransactionCard {view} {transaction} {title} {onmove}>
          {#if read}
            <button
              class="action"
              type="button"
              onclick={() => player.act(switchMode(transaction))}
            >
              {read.mode === 'shared' ? 'FOR SHARE' : 'FOR UPDATE'}
            </button>
          {/if}
        </TransactionCard>
      {/each}
      <div class="graph"><WaitGraph {view} ring={RING_OF_THREE} /></div>
    </div>
  {/snippet}
</FigureExercise>

<style>
.stage {
  --card-pad: var(--space-1);
  --statement-size: var(--text-min);
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr)) 17rem;
  gap: var(--space-1);
  font-size: var(--text-min);
}

/* Leaves room for the labels that extend past the graph. */
.graph {
  padding-inline-start: var(--space-4);
}

button {
  justify-content: center;
  padding: 0;
  font: var(--text-label) var(--font-mono);
}

@container figure (width < 36rem) {
  .stage {
    --card-pad: 1px;
    --graph-width: 16rem;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 2px;
  }

  .graph {
    grid-column: 1 / -1;
    padding: 0;
  }
}
</style>

<script lang="ts">
// Exercise: make three transfers free of deadlocks in every interleaving.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { RING_OF_THREE } from './graph.ts';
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
  stageHeight="22rem"
  {children}
>
  {#snippet stage(player)}
    <div class="stage ui-stack">
      <div class="cards ui-stack">
        {#each TITLES as title, transaction (title)}
          <TransactionCard view={player.state} {transaction} {title}>
            {#snippet tools({ verb, row, mode }, position)}
              {#if verb === 'SELECT'}
                <button
                  class="action"
                  type="button"
                  onclick={() => player.act(switchMode(transaction))}
                >
                  {mode === 'shared' ? 'FOR SHARE' : 'FOR UPDATE'}
                </button>
              {/if}
              <button
                class="action"
                type="button"
                aria-label="Move {verb} {row} {position === 0 ? 'down' : 'up'}"
                onclick={() => player.act(swap(transaction, Math.max(position - 1, 0)))}
              >
                {position === 0 ? '↓' : '↑'}
              </button>
            {/snippet}
          </TransactionCard>
        {/each}
      </div>
      <WaitGraph view={player.state} ring={RING_OF_THREE} />
    </div>
  {/snippet}
</FigureExercise>

<style>
.stage {
  align-items: center;
}

button {
  justify-content: center;
  min-width: var(--target);
  padding: 0 var(--space-1);
  border: 1px solid var(--line-strong);
  font: inherit;
}

@container figure (width >= 44rem) {
  .stage {
    grid-template-columns: 17rem minmax(0, 1fr);
  }
}

@container figure (width >= 52rem) {
  .stage {
    grid-template-columns: minmax(0, 1fr) 19rem;
  }

  .cards {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>

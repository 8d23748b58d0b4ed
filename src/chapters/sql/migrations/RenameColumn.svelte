<script lang="ts">
// Exercise: order the steps that rename a column while two servers keep using it.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { rename, SOLUTION, staysCorrect } from './rename.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const COLUMNS = ['total', 'amount'] as const;
</script>

<FigureExercise
  id="migrations/rename-column"
  {label}
  title="Rename a column without downtime"
  scenario={rename}
  check={staysCorrect}
  hints={[
    'The steps are those of an index build. Which step makes the new column write-only, and which makes it readable?',
    'The backfill copies each row once, so a later write must keep both columns equal.',
    'Start the backfill only when no server runs the old code.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Add the column, make both servers write it, backfill, read it, and then stop writing the old column.',
  }}
  question="Does every read return the latest value?"
  stageLabel="Table"
  stageHeight="15rem"
  {children}
>
  {#snippet stage(player)}
    {@const { last } = player.state}
    {@const written = last.type === 'rename.write' ? last : undefined}
    <div class="servers">
      {#each last.release.writes as columns, server (server)}
        <p class="shape" data-current={written?.server === server ? '' : undefined}>
          <b>Server {server + 1}</b>
          <span>writes {columns.join(', ')}</span>
          <span>reads {last.release.reads}</span>
        </p>
      {/each}
    </div>
    {#each COLUMNS as column (column)}
      {@const stale = last.orders.filter(
        (order) => typeof order[column] === 'number' && order[column] !== order.expected,
      )}
      <p class="name">
        <span><b>{column}</b> of orders 1 to 12</span>
        {#if last.orders[0]?.[column] === undefined}no such column{:else if stale.length > 0}{stale.length}
          out of date{/if}
      </p>
      <div class="cells">
        {#each last.orders as order (order.id)}
          {@const value = order[column]}
          <span
            class:absent={value === undefined}
            class:filled={typeof value === 'number'}
            class:stale={stale.includes(order)}
            class:current={order.id === written?.id}
          >
            {value === null ? '–' : value}
          </span>
        {/each}
      </div>
    {/each}
  {/snippet}
</FigureExercise>

<style>
.servers {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--space-3);
}

.servers p {
  display: grid;
  align-content: start;
  margin: 0;
  padding: var(--space-2);
  border-radius: var(--radius);
  font-size: var(--text-label);
}

.name {
  display: flex;
  justify-content: space-between;
  margin: var(--space-3) 0 var(--space-1);
  font-size: var(--text-label);
}

.cells {
  display: flex;
  gap: 2px;
  height: 2.25rem;
}

.cells span {
  display: grid;
  flex: 1 1 0;
  place-content: center;
  min-width: 0;
  background: var(--band);
  font: var(--text-label) var(--font-mono);
}

.cells .absent {
  background: none;
  border: 1px dotted var(--line-strong);
}

.cells .filled {
  background: var(--c-durable-wash);
}

.cells .stale {
  background: var(--wrong);
  color: var(--on-solid);
  text-decoration: line-through;
}

.current {
  outline: 2px solid var(--c-current);
}
</style>

<script lang="ts">
// Exercise: order the steps that rename a column while two servers keep using it.
import type { Snippet } from 'svelte';
import Server from '../../../kit/draw/Server.svelte';
import Table from '../../../kit/draw/Table.svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { letterOf } from '../../../kit/text/nodes.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { rename, SOLUTION, staysCorrect } from './rename-scenario.ts';
import type { OrderView } from './rename-world.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const COLUMNS = ['total', 'amount'] as const;

function isStale(order: OrderView, column: (typeof COLUMNS)[number]): boolean {
  return typeof order[column] === 'number' && order[column] !== order.expected;
}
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
  question="Is every read correct?"
  stageHeight="15rem"
  actions="none"
  {children}
>
  {#snippet stage(player)}
    {const { release, orders } = $derived(player.state.last)}
    <div class="ui-stack" style:--gap="var(--space-3)">
      <div class="ui-columns" style:--column="8rem">
        {#each release.writes as columns, server (server)}
          <Server node={server + 1} name="Server {letterOf(server + 1)}">
            <p style:padding="var(--space-2)">
              writes {columns.join(', ')}<br />reads {release.reads}
            </p>
          </Server>
        {/each}
      </div>
      {#each COLUMNS as column (column)}
        {const exists = $derived(orders[0]?.[column] !== undefined)}
        {const staleCount = $derived(orders.filter((order) => isStale(order, column)).length)}
        <Table
          name="Column {column}"
          note={exists ? (staleCount > 0 ? `${staleCount} out of date` : '') : 'does not exist'}
          concept={exists ? 'durable' : 'volatile'}
          part={column}
          cells={orders.map((order) => ({
            key: `order-${order.id}`,
            label: order[column] ?? '–',
            detail: `#${order.id}`,
            concept: isStale(order, column) ? 'corrupt' : undefined,
          }))}
        />
      {/each}
    </div>
  {/snippet}
  {#snippet controls(player)}
    <!-- No step is suggested, because choosing their order is the exercise. -->
    <div class="steps"><Actions {player} isSecondary /></div>
  {/snippet}
</FigureExercise>

<style>
.steps :global(.figure-actions) {
  padding: 0;
}
</style>

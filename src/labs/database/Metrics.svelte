<script lang="ts">
// A table of the metrics of one node role, with a row per metric and a column per node.

import { letterOf } from '../../kit/draw/nodes.ts';
import type { DatabaseState } from '../../kit/worlds/database/state.ts';
import { metricRows, PARTS, type Part } from './metrics.ts';

let { state: database }: { state: DatabaseState } = $props();

const uid = $props.id();
let part: Part = $state('storage');
const table = $derived(metricRows(database.metrics, part));
</script>

<div class="part">
  <label for="{uid}-part">What to measure</label>
  <select id="{uid}-part" bind:value={part}>
    {#each Object.entries(PARTS) as [id, name] (id)}<option value={id}>{name}</option>{/each}
  </select>
</div>
{#if table.rows.length === 0}
  <p>No metrics have been reported yet.</p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
  <div class="wide" role="group" aria-label="Metrics" tabindex="0">
    <table>
      <thead>
        <tr>
          <td></td>
          {#each table.nodes as node (node)}<th scope="col">{letterOf(node)}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as { name, values } (name)}
          <tr>
            <th scope="row">{name}</th>
            {#each values as value, i (table.nodes[i])}<td>{value}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
.part {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  margin-block-end: var(--space-2);
  font-size: var(--text-ui);
}

select {
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
}

.wide {
  overflow-x: auto;
}

table {
  display: table;
  border-collapse: collapse;
  font-size: var(--text-ui);
}

th,
td {
  padding: var(--space-1) var(--space-3) var(--space-1) 0;
  border: 0;
  font-weight: 400;
  text-align: end;
  white-space: nowrap;
}

th[scope='row'] {
  text-align: start;
  color: var(--ink-soft);
}

td {
  font-family: var(--font-mono);
}
</style>

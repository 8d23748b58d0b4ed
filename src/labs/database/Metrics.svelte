<script lang="ts">
// A table of the metrics of one node role, with a row per metric and a column per node.

import { letterOf } from '../../kit/draw/nodes.ts';
import type { DatabaseState } from '../../kit/worlds/database/state.ts';
import { metricRows, PARTS, type Part } from './metrics.ts';

let { state: database }: { state: DatabaseState } = $props();

let part: Part = $state('storage');
const table = $derived(metricRows(database.metrics, part));
</script>

<label class="ui-field">
  What to measure
  <select class="control" bind:value={part}>
    {#each Object.entries(PARTS) as [id, name] (id)}<option value={id}>{name}</option>{/each}
  </select>
</label>
{#if table.rows.length === 0}
  <p>No metrics have been reported yet.</p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
  <div class="wide" role="group" aria-label="Metrics" tabindex="0">
    <table class="ui-table">
      <thead>
        <tr>
          <td></td>
          {#each table.nodes as node (node)}<th class="number" scope="col">
              {letterOf(node)}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as { name, values } (name)}
          <tr>
            <th class="ui-note" scope="row">{name}</th>
            {#each values as value, i (table.nodes[i])}<td class="number">{value}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
.wide {
  overflow-x: auto;
  white-space: nowrap;
}
</style>

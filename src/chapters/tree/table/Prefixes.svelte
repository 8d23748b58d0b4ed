<script lang="ts">
// The Prefixes tab of the table lookup figure: the keys of the block that a lookup has chosen, and
// the part of each that the file stores.
import Table from '../../../kit/draw/Table.svelte';
import type { TableState } from './projection.ts';
import type { BlockShape } from './shape.ts';
import { STOCK, STOCK_SHAPE } from './world.ts';

let { now, onkey }: { now: TableState; onkey: (key: string) => void } = $props();

const block = $derived(now.large ? 0 : (now.block ?? 0));
const { entries, restarts } = $derived(STOCK_SHAPE.blocks[block] as BlockShape);
</script>

<Table name="Block {block}" note="of the {STOCK.length}-key table">
  <table class="ledger">
    <thead><tr><th>Key</th><th>Shared bytes</th><th>Stored</th></tr></thead>
    <tbody>
      {#each entries as { key, shared, tail }, at (key)}
        <tr data-part="key:{key}" onclick={() => onkey(key)}>
          <td translate="no">
            <span style:color="var(--ink-soft)">{key.slice(0, shared)}</span><b>{tail}</b>
          </td>
          <td>
            {restarts.includes(at) ? '0 (restart point)' : shared}
          </td>
          <td translate="no"><b>{tail}</b></td>
        </tr>
      {/each}
    </tbody>
  </table>
</Table>

<style>
table {
  width: 100%;
}

th {
  text-align: start;
}

td {
  height: 2.75rem;
  vertical-align: middle;
  cursor: pointer;
}
</style>

<script lang="ts">
// The stage of the compression figure: both tables side by side, with one bar per block and all
// bars on the same scale.
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { cssPercent, grouped } from '../../../kit/text/format.ts';
import { dataBytes, isRaw, type TablesState } from './compression-projection.ts';
import { BLOCK_BYTES } from './compression-world.ts';

let { now }: { now: TablesState } = $props();

const plain = $derived(now.tables[0].blocks);
/** The table of text is compared across block sizes, so its scale is fixed. */
const isText = $derived(now.values === 'orders');
const largestBytes = $derived(Math.max(...(isText ? BLOCK_BYTES : plain.map(({ size }) => size))));
</script>

<Medium kind="disk" note="one bar per block, in bytes">
  <div class="ui-columns" style:--column="8rem" style:--gap="var(--space-2)">
    {#each now.tables as table, side (side)}
      {const name = $derived(side === 0 ? 'Uncompressed' : 'Compressed')}
      <Table {name} part={name} note={table.blocks.length > 0 ? undefined : 'not written yet'}>
        <ol aria-label="{name} blocks" style:--rows={plain.length}>
          {#each table.blocks as { offset, size, contents }, index (offset)}
            {const isRead = $derived(now.read[side] === index)}
            {const outcome = $derived(side === 0 ? '' : isRaw(now, index) ? 'raw' : 'shrunk')}
            <li class="ui-mono" data-part="{outcome} {isRead ? 'read' : ''}" data-bare>
              {grouped(size)}
              <div>
                <span
                  class="shape"
                  data-concept={isRead ? 'durable' : undefined}
                  style:width={cssPercent(size, largestBytes)}
                >
                  {outcome === 'raw' ? 'no gain' : side === 0 && !isText ? contents : ''}
                </span>
                {#if isRead && isText && side === 1}← get{/if}
              </div>
            </li>
          {/each}
        </ol>
        <b>{grouped(dataBytes(table))} bytes</b>
      </Table>
    {/each}
  </div>
</Medium>

<style>
ol {
  display: grid;
  grid-template-rows: repeat(var(--rows), minmax(0, 2rem));
  gap: min(6px, 40px / var(--rows));
  height: min(17rem, var(--stage-room, 100rem) - 7.25rem);
  margin-block: var(--space-1);
}

li {
  display: grid;
  grid-template: 100% / 5.5ch 1fr;
  align-items: center;
  font-size: var(--text-min);
  line-height: 1;
}

li div {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  height: 100%;
}

span {
  align-content: center;
  height: 100%;
  border-width: 1px;
  text-align: center;
  white-space: nowrap;
}

span:not([data-concept]) {
  background: var(--f-value);
}
</style>

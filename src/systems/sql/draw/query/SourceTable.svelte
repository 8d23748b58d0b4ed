<script lang="ts">
// A table that the query reads, with the rows that it has read so far.
import { plural } from '../../../../kit/text/format.ts';
import type { QueryState } from '../../query/projection.ts';
import { TABLES, type TableName } from '../../query/queries.ts';
import RowList from '../RowList.svelte';
import type { RowListData } from '../row-list.ts';

let { name, now }: { name: TableName; now: QueryState } = $props();

const { columns, rows } = $derived(TABLES[name]);
const read = $derived(now.reads[name]);
const current = $derived(rows.findIndex(([id]) => id === now.current[name]));
const unreadCount = $derived(now.isStopped ? rows.length - read.length : 0);

const list: RowListData = $derived({
  name,
  note: plural(read.length, 'read'),
  part: name,
  columns,
  slots: rows.length,
  frames: current < 0 ? [] : [{ first: current, end: current + 1 }],
  rows: rows.map((cells) => ({
    key: String(cells[0]),
    id: cells[0],
    cells,
    part: `${name}-${cells[0]}`,
    state: read.includes(cells[0]) ? 'read' : undefined,
  })),
});
</script>

<div style:--list-height="calc({rows.length} * var(--line-height))">
  <RowList {list}>
    {#if unreadCount > 0}
      <div class="unread ui-center" data-part="unread" style:--count={unreadCount}>
        <b>never read</b>
      </div>
    {/if}
  </RowList>
</div>

<style>
.unread {
  position: absolute;
  inset: auto 0 0;
  height: calc(var(--count) * var(--line-height));
  background: repeating-linear-gradient(-45deg, transparent 0 6px, var(--line-strong) 6px 7px);
}

b {
  padding: 0 var(--space-1);
  background: var(--surface);
}
</style>

<script lang="ts">
// A list of entries, each with its key, its value or a tombstone, and its sequence number.
import type { Row } from '../../../kit/worlds/store/tables.ts';
import { isHidden, type MemtableState } from './projection.ts';

interface Props {
  rows: readonly Row[];
  now: MemtableState;
  /** The last key that the flush has written. */
  upTo?: string | undefined;
}
let { rows, now, upTo }: Props = $props();

const isWritten = (row: Row) => upTo !== undefined && row.key <= upTo && row.end === undefined;
const isKept = (row: Row) =>
  now.snapshot !== undefined && row.sequence <= now.snapshot && isHidden(now, row);
</script>

<ol>
  {#each rows as row (`${row.sequence}`)}
    <li
      class="ui-mono"
      data-part="entry-{row.sequence}"
      data-hidden={isHidden(now, row) ? '' : undefined}
      data-written={isWritten(row) ? '' : undefined}
    >
      <b>{row.key}{row.end && ` up to ${row.end}`}</b>
      <span class:tombstone={row.value === null}>{row.value ?? 'deleted'}</span>
      <span class="ui-note">#{row.sequence}</span>
      {#if isHidden(now, row)}<span class="sr-only">
          {isKept(row) ? ', hidden, but kept for the snapshot' : ', hidden by a newer entry'}
        </span>{/if}
    </li>
  {:else}
    <li class="ui-note">empty</li>
  {/each}
</ol>

<style>
li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-1);
  justify-content: end;
  padding-inline: 2px;
}

b {
  flex: auto;
}

/* A tombstone is drawn as an object, because it is a real entry. */
.tombstone {
  padding-inline: 0.3em;
  background: var(--ink);
  border-radius: 0.7em 0.7em 0 0;
  color: var(--surface);
}

[data-hidden] {
  color: var(--ink-soft);
  text-decoration: line-through;
}

[data-written] {
  border-inline-start: 4px solid var(--c-durable);
}
</style>

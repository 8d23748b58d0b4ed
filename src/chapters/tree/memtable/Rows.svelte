<script lang="ts">
// A list of entries, each with its key, its value or a tombstone, and its sequence number.
import { isHidden, type MemtableState } from './projection.ts';
import type { Row } from './world.ts';

interface Props {
  rows: readonly Row[];
  now: MemtableState;
  /** The last key that the flush has written. */
  upTo?: string | undefined;
  /** The sequence number of the entry that the current event refers to. */
  current?: number | undefined;
}
let { rows, now, upTo, current }: Props = $props();

const isWritten = (row: Row) => upTo !== undefined && row.key <= upTo && row.end === undefined;
const isSought = (row: Row) =>
  now.lookup !== undefined &&
  (row.end === undefined
    ? row.key === now.lookup.key
    : row.key <= now.lookup.key && now.lookup.key < row.end);
const isKept = (row: Row) =>
  now.snapshot !== undefined && row.sequence <= now.snapshot && isHidden(now, row);
</script>

<ol>
  {#each rows as row (`${row.sequence}`)}
    <li
      data-current={row.sequence === current ? '' : undefined}
      data-hidden={isHidden(now, row) ? '' : undefined}
      data-written={isWritten(row) ? '' : undefined}
      data-sought={isSought(row) ? '' : undefined}
    >
      <span class="key">
        {row.key}{#if row.end !== undefined}{' up to '}{row.end}{/if}
      </span>
      {#if row.value === null}<span class="stone">
          <span class="word">deleted</span>
        </span>{:else}<span class="value">{row.value}</span>{/if}
      <span class="sequence">#{row.sequence}</span>
      {#if isHidden(now, row)}<span class="sr-only">
          {isKept(row) ? ', hidden, but kept for the snapshot' : ', hidden by a newer entry'}
        </span>{/if}
    </li>
  {:else}
    <li class="none">empty</li>
  {/each}
</ol>

<style>
ol {
  container-type: inline-size;
  display: grid;
  gap: 2px;
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto 2.4rem;
  gap: var(--space-2);
  align-items: center;
  min-height: 1.65rem;
  margin: 0;
  padding-inline: var(--space-2);
  background: var(--surface);
  border: 1px solid var(--line);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  line-height: 1.3;
  color: var(--ink);
}

.key {
  overflow: hidden;
  text-overflow: ellipsis;
  font-weight: 600;
}

.value {
  padding-inline: 0.4em;
  background: var(--f-value);
  color: var(--f-value-ink);
}

/* A tombstone is drawn as an object, because it is a real entry. */
.stone {
  padding: 0.1em 0.5em 0;
  background: var(--ink);
  border-radius: 0.7em 0.7em 0 0;
  align-self: end;
  font-size: var(--text-min);
  font-weight: 600;
  color: var(--surface);
}

/* If the label does not fit next to the key, the shape alone marks the tombstone. */
@container (max-width: 10rem) {
  .stone {
    width: 1.3em;
    height: 1.35em;
    padding: 0;
  }

  .word {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}

.sequence {
  text-align: end;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

li[data-hidden] .key,
li[data-hidden] .value {
  font-weight: 400;
  text-decoration: line-through;
  opacity: 0.75;
}

li[data-written] {
  border-inline-start: 4px solid var(--c-durable);
}

li[data-sought] {
  border-color: var(--c-current);
  box-shadow: inset 0 0 0 1px var(--c-current);
}

li[data-current] {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.none {
  background: none;
  border-style: dotted;
  font-family: var(--font-ui);
  color: var(--ink-soft);
}
</style>

<script lang="ts">
// The keys of the table or of one index, in sorted order. The latest INSERT's key stands out.
import { bare } from '../../../kit/worlds/sql/events.ts';
import type { RowsState } from './scenario.ts';
import { ORDERS } from './world.ts';

interface Props {
  state: RowsState;
  /** The indexed column. Omit it for the table's rows. */
  column?: string;
}
let { state, column }: Props = $props();

const keys = $derived(
  [...state.keys, ...state.added]
    .filter((key) => key.column === column)
    .sort((a, b) => (a.hex < b.hex ? -1 : 1)),
);
</script>

<div class="column" data-column={column ?? 'rows'}>
  <p class="name">
    <b>{column ? 'Index' : 'Table orders'}</b>
    <span>
      {column ?? 'id → other columns'}{#if column}<span class="wide">, id</span>{/if}
    </span>
  </p>
  <ol style:--rows={ORDERS.length}>
    {#each keys as key, position (key.hex)}
      {@const isAdded = state.added.includes(key)}
      <li
        class:shape={isAdded}
        data-concept={isAdded ? state.fate : undefined}
        data-moves
        style:transform="translateY(calc({position} * var(--pitch)))"
      >
        <span>
          <b>{key.values.map(bare).join(', ')}</b>
          {#if !column}→ {key.stored.map(bare).join(', ')}{/if}
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
.column {
  --pitch: 1.875rem;
  min-width: 0;
}

.name {
  margin: 0 0 var(--space-1);
  font-size: var(--text-label);
  line-height: 1.25;
  white-space: nowrap;
}

.name > span {
  display: block;
  color: var(--ink-soft);
}

ol {
  position: relative;
  height: calc(var(--rows) * var(--pitch));
  margin: 0;
  padding: 0;
  outline: 1px solid var(--line-strong);
  outline-offset: 1px;
  list-style: none;
}

li {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  align-items: center;
  box-sizing: border-box;
  height: calc(var(--pitch) - 2px);
  padding-inline: var(--space-2);
  font: var(--text-ui) / 1 var(--font-mono);
  white-space: nowrap;
}

li:not(.shape) {
  background: var(--band);
  border: var(--stroke) solid transparent;
}

@container figure (width < 40rem) {
  .column {
    --pitch: 1.4375rem;
  }

  li {
    padding-inline: 3px;
    font-size: var(--text-min);
    word-spacing: -0.3em;
  }
}

@container figure (width < 21rem) {
  .wide {
    display: none;
  }
}
</style>

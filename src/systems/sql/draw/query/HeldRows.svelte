<script lang="ts">
// The memory of a sort, which has a bar for each row, or of an aggregation, which has one for each sum.

import Medium from '../../../../kit/draw/Medium.svelte';
import { cssPercent, plural } from '../../../../kit/text/format.ts';
import type { QueryState } from '../../query/projection.ts';

let { kind, now }: { kind: 'sort' | 'group'; now: QueryState } = $props();

const TOTAL_MAX = 100;
const SUM_MAX = 230;

const isSort = $derived(kind === 'sort');
/** After a join, a sum is divided into its terms, to show which of them repeat. */
const showsTerms = $derived(now.operators[0]?.kind === 'join');
const slots = $derived(isSort ? (now.operators.length > 1 ? 4 : 8) : 3);
const lines = $derived(
  isSort
    ? now.sorted.map(({ id, total }) => ({ key: id!, value: Number(total), terms: [] }))
    : now.groups.map(({ key, sum, terms }) => ({ key, value: sum, terms })),
);
/** Sorted by key, because reordering the elements would cancel their transitions. */
const placed = $derived(
  lines.map((line, position) => ({ ...line, position })).sort((a, b) => (a.key < b.key ? -1 : 1)),
);
const current = $derived(isSort ? now.current.orders : now.currentGroup);
const peak = $derived(now.heldMax > lines.length ? ` now, ${now.heldMax} at most` : '');
const note = $derived(lines.length > 0 ? plural(lines.length, isSort ? 'row' : 'sum') + peak : '');
</script>

<Medium kind="memory" {note}>
  <ol style:--slots={slots}>
    {#each placed as { key, value, terms, position } (key)}
      <li
        class={{ current: key === current }}
        data-part="held-{key}"
        data-moves
        style:transform="translateY({100 * position}%)"
      >
        <span>{showsTerms ? key : `${isSort ? 'order' : 'customer'} ${key}`}</span>
        {#if showsTerms}
          <span class="terms">{terms.join('+')}</span>
        {:else}
          <span class="bar">
            <i style:width={cssPercent(value, isSort ? TOTAL_MAX : SUM_MAX)}></i>
          </span>
        {/if}
        <b data-part="sum-{key}">{value}</b>
      </li>
    {/each}
  </ol>
</Medium>

<style>
ol {
  position: relative;
  height: calc(var(--slots) * var(--pitch));
  --pitch: 1.25rem;
}

li {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  gap: var(--space-1);
  align-items: center;
  height: var(--pitch);
  padding-inline: 2px;
  white-space: nowrap;
}

.current {
  background: var(--c-current-wash);
  box-shadow: inset 0 0 0 2px var(--c-current);
}

.bar,
.terms {
  flex: 1;
}

.terms {
  text-align: end;
}

.terms::after {
  content: ' =';
}

i {
  display: block;
  height: 0.625rem;
  background: var(--c-volatile);
}

b {
  min-width: 3ch;
  font-family: var(--font-mono);
  text-align: end;
}
</style>

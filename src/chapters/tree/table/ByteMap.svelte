<script lang="ts">
// A map of every byte in a table file, 32 per row, colored by field type. It is not keyboard
// focusable, because Tree.svelte presents the same information as text.
import { leavesOf, tintOf } from '../../../kit/draw/hex-grid.ts';
import { bytesOfId, idAt } from './shape.ts';
import { STOCK_SHAPE as shape } from './world.ts';

interface Props {
  /** The ID of the part under the pointer, in this map or in the tree. */
  lit: string | undefined;
  /** The parts that the current event refers to. `read` lists the parts read from the file. */
  current: readonly string[];
  read: readonly string[];
}
let { lit = $bindable(), current, read }: Props = $props();

const COLUMNS = 32;

const rowOf = (offset: number) => Math.floor(offset / COLUMNS);

/** Splits a byte range into one grid area per row. */
function areasOf({ from = 0, to = 0 } = {}): { at: number; area: string }[] {
  if (from >= to) return [];
  const end = Math.min(to, (rowOf(from) + 1) * COLUMNS);
  const area = `${rowOf(from) + 1} / ${(from % COLUMNS) + 1} / auto / span ${end - from}`;
  return [{ at: from, area }, ...areasOf({ from: end, to })];
}

const fields = leavesOf(shape.regions.map(({ span }) => span)).flatMap(({ span }) =>
  areasOf({ from: span.offset, to: span.offset + span.size }).map((piece) => ({
    ...piece,
    tint: tintOf(span.kind),
  })),
);

/** Each region's label takes the free row nearest to its start. */
let row = -1;
const labels = shape.regions.map(({ id, name, span }) => {
  row = Math.max(row + 1, Math.round(span.offset / COLUMNS));
  return { id, name, area: `${row + 1} / ${COLUMNS + 1}` };
});
</script>

{#snippet overlay(name: string, ids: readonly string[])}
  {#each ids.flatMap((id) => areasOf(bytesOfId(shape, id))) as { area }, at (at)}
    <span class={name} style:grid-area={area}></span>
  {/each}
{/snippet}

<div
  class="map ui-mono"
  aria-hidden="true"
  style:--columns={COLUMNS}
  onpointerleave={() => (lit = undefined)}
>
  {#each fields as { at, area, tint } (at)}
    <i
      data-field={tint}
      style:grid-area={area}
      role="none"
      onpointermove={() => (lit = idAt(shape, at))}
    ></i>
  {/each}
  {#each labels as { id, name, area } (id)}
    <p style:grid-area={area} onpointermove={() => (lit = id)}>{name}</p>
  {/each}
  {@render overlay('read', read)}
  {@render overlay('lit', lit ? [lit] : [])}
  {@render overlay('current', current)}
</div>

<style>
.map {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr)) auto;
  grid-auto-rows: 0.875rem;
  font-size: var(--text-min);
  line-height: 1;
  cursor: crosshair;
}

i {
  background: var(--tint);
  border: solid var(--tint-ink);
  border-width: 0 1px 1px 0;
}

p {
  padding-inline-start: var(--space-2);
}

span {
  border: var(--stroke) solid var(--ink);
  pointer-events: none;
}

.lit {
  background: color-mix(in srgb, var(--ink) 28%, transparent);
}

.current {
  background: color-mix(in srgb, var(--c-current) 30%, transparent);
  border: 2px solid var(--c-current);
}
</style>

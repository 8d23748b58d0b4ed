<script lang="ts">
// A hash table drawn as a row of bins, each holding its chain from the top down. An entry keeps its
// identity, so it slides to its new bin during a resize. A narrow figure wraps after eight bins.
import type { Snippet } from 'svelte';
import {
  bitsOf,
  bitText,
  currentKey,
  type HashEntryState,
  type HashState,
} from '../projections/hash.ts';

interface Props {
  table: HashState;
  entry: Snippet<[entry: HashEntryState, isCurrent: boolean]>;
  /** Drawn above the current bin, in a space of the height `--mouth`. */
  visitor?: Snippet;
  /** The number of entries that every bin has room for. */
  depthMin: number;
  /** Labels the bins in binary, to match the bits of a hash. */
  isBinary?: boolean;
  visited?: ReadonlySet<number>;
}
let { table, entry, visitor, depthMin, isBinary = false, visited }: Props = $props();

const NARROW_COLUMNS = 8;

const count = $derived(table.buckets.length);
const narrowColumns = $derived(Math.min(count, NARROW_COLUMNS));
const depth = $derived(Math.max(depthMin, ...table.buckets.map(({ length }) => length)));
/** Sorted by key, because reordering the elements would cancel their transitions. */
const entries = $derived(
  table.buckets
    .flatMap((chain, bucket) => chain.map((item, position) => ({ item, bucket, position })))
    .sort((a, b) => (a.item.key < b.item.key ? -1 : 1)),
);

function styleOf(bucket: number, position: number): string {
  const [x, y] = [bucket % narrowColumns, Math.floor(bucket / narrowColumns)];
  return `--bucket: ${bucket}; --narrow-x: ${x}; --narrow-y: ${y}; --position: ${position}`;
}
</script>

<div
  class="bins"
  data-part="buckets"
  style:--wide-columns={count}
  style:--narrow-columns={narrowColumns}
  style:--depth={depth}
>
  {#each table.buckets as _, bucket (bucket)}
    <div
      class="ui-mono ui-note bin"
      aria-hidden="true"
      data-part="bucket-{bucket}"
      data-here={table.at?.bucket === bucket ? '' : undefined}
      data-visited={visited?.has(bucket) ? '' : undefined}
    >
      {isBinary ? bitText(bucket, bitsOf(count)) : bucket}
    </div>
  {/each}
  {#if visitor}
    {const bucket = $derived(table.lookup?.bucket ?? 0)}
    <div class="place visitor" style={styleOf(bucket, 0)}>{@render visitor()}</div>
  {/if}
  {#each entries as { item, bucket, position } (item.key)}
    {const isCurrent = $derived(item.key === currentKey(table))}
    <!-- The current entry lies lowest, so that what travels to it passes behind the others. -->
    <div
      class="place"
      data-moves
      style={styleOf(bucket, position)}
      style:z-index={isCurrent ? 0 : 1}
    >
      {@render entry(item, isCurrent)}
      <span class="sr-only">in bucket {bucket}</span>
    </div>
  {/each}
</div>

<style>
.bins {
  --columns: var(--wide-columns);
  --head: calc(var(--mouth, 0px) + 1.375rem);
  --bank: calc(var(--head) + var(--depth) * var(--slot) + var(--space-2));
  position: relative;
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  grid-auto-rows: var(--bank);
}

.bin {
  margin: var(--mouth, 0) 1px var(--space-1);
  border: var(--stroke) solid var(--line-strong);
  border-top: 0;
  border-radius: 0 0 6px 6px;
  text-align: center;
}

.bin[data-visited] {
  background: var(--band);
}

.bin[data-here] {
  background: var(--c-current-wash);
  border-color: var(--c-current);
  font-weight: 700;
  color: var(--ink);
}

.place {
  --x: var(--bucket);
  --y: 0;
  position: absolute;
  top: var(--head);
  left: 0;
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  width: calc(100% / var(--columns));
  height: var(--slot);
  padding: 0 3px 3px;
  transform: translate(
    calc(var(--x) * 100%),
    calc(var(--y) * var(--bank) + var(--position) * 100%)
  );
}

.visitor {
  top: 0;
  height: var(--mouth);
}

@container figure (width < 40rem) {
  .bins {
    --columns: var(--narrow-columns);
  }

  .place {
    --x: var(--narrow-x);
    --y: var(--narrow-y);
  }
}
</style>

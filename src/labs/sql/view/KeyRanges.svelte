<script lang="ts">
// Each table and index as a bar of keys in order, with the ranges that the statement read.
import Table from '../../../kit/draw/Table.svelte';
import { counted, cssPercent, grouped } from '../../../kit/text/format.ts';
import { mergeStretches, type Read, type Strip } from '../events.ts';
import { isPending, type LabState } from '../state.ts';

/** Ranges are rounded to this many positions, which bounds the number of elements in a bar. */
const POSITIONS = 400;
/** The drawing has room for this many bars. */
const STRIPS_SHOWN = 3;

let { lab, reads }: { lab: LabState; reads: readonly Read[] } = $props();

/** Of a larger database, only the part in use is drawn, or else the largest tables. */
const shown = $derived.by(() => {
  if (lab.strips.length <= STRIPS_SHOWN) return lab.strips;
  const used = lab.strips.filter((strip) => strip.kind === 'unfinished index' || readOf(strip));
  const keysRead = (strip: Strip) => readOf(strip)?.keyCount ?? 0;
  if (used.length > STRIPS_SHOWN) return used.sort((a, b) => keysRead(b) - keysRead(a));
  if (used.length > 0) return used;
  const tables = lab.strips.filter(({ kind }) => kind === 'table');
  return tables.sort((a, b) => b.keyCount - a.keyCount).slice(0, STRIPS_SHOWN);
});

function readOf({ name }: Strip): Read | undefined {
  return reads.find(({ strip }) => strip === name);
}

function spansOf({ keyCount }: Strip, read: Read | undefined): { left: string; width: string }[] {
  const scale = (key: number) =>
    Math.min(POSITIONS, Math.round((key * POSITIONS) / (keyCount || 1)));
  const scaled = read?.stretches.map(([first, end]) => [scale(first), scale(end)] as const) ?? [];
  return mergeStretches(scaled).map(([first, end]) => ({
    left: `min(${cssPercent(first, POSITIONS)}, 100% - 3px)`,
    width: cssPercent(end - first, POSITIONS),
  }));
}

/** An index is drawn as long as the part of its table that it covers, so its build is visible. */
function lengthOf({ kind, keyCount }: Strip, place: number): string | undefined {
  if (kind !== 'unfinished index') return keyCount === 0 ? '0' : undefined;
  const table = lab.strips.slice(0, place).findLast((strip) => strip.kind === 'table');
  return cssPercent(keyCount, table?.keyCount);
}

function noteOf({ name, kind, keyCount }: Strip, read: Read | undefined): string {
  if (isPending(lab, name)) return 'loads with your first statement';
  const total = counted(keyCount, 'key');
  if (kind === 'unfinished index') return `${total} so far`;
  if (read === undefined) return total;
  // A statement can read a key twice, or look for one that does not exist.
  if (read.keyCount > keyCount) return `${total}, ${counted(read.keyCount, 'read')}`;
  return `read ${grouped(read.keyCount)} of ${total}`;
}

function rangeOf({ stretches, firstKey, lastKey }: Read): string {
  // On a store, nearby ranges merge, so their number is not known.
  if (stretches.length > 1 && !lab.isOnStore) return counted(stretches.length, 'separate range');
  if (firstKey === '') return 'an empty range';
  if (firstKey === lastKey) return firstKey;
  return `${stretches.length > 1 ? 'parts of ' : ''}${firstKey} to ${lastKey}`;
}
</script>

<div class="strips ui-stack ui-break">
  {#each shown as strip, place (place)}
    {const read = $derived(readOf(strip))}
    {const isUnfinished = $derived(strip.kind === 'unfinished index')}
    <Table
      name="{strip.kind === 'table' ? 'Table' : 'Index'} {strip.name}"
      note={noteOf(strip, read)}
      concept={isUnfinished ? 'volatile' : 'durable'}
      part="strip-{strip.name}"
    >
      <div
        class={['bar', { unfinished: isUnfinished }]}
        style:width={lengthOf(strip, lab.strips.indexOf(strip))}
      >
        {#each spansOf(strip, read) as { left, width }, index (index)}
          <span class="ui-extent" style:left style:width></span>
        {/each}
      </div>
      <p class="ui-note ui-mono">
        {read ? rangeOf(read) : `(${strip.columns.join(', ')})`}
      </p>
    </Table>
  {/each}
</div>

<style>
.strips {
  --gap: 6px;
}

.bar {
  position: relative;
  height: 1rem;
  background: repeating-linear-gradient(to right, var(--line) 0 1px, var(--band) 1px 3px);
}

.unfinished {
  background: var(--c-durable);
}

span {
  min-width: 3px;
  background: var(--c-current);
}

p {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
  font-size: var(--text-min);
}
</style>

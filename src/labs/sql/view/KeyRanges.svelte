<script lang="ts">
// Each table and index as a bar of keys in order, with the ranges that the statement read.
import { counted } from '../counted.ts';
import { mergeStretches, type Read, type Strip } from '../events.ts';
import type { LabState } from '../state.ts';

/** Ranges are rounded to this many positions, which bounds the number of elements in a bar. */
const POSITIONS = 400;

let { lab, reads }: { lab: LabState; reads: readonly Read[] } = $props();

function spansOf({ keyCount }: Strip, read: Read | undefined): { left: string; width: string }[] {
  const scale = (key: number) =>
    Math.min(POSITIONS, Math.round((key * POSITIONS) / (keyCount || 1)));
  const percent = (positions: number) => `${(100 * positions) / POSITIONS}%`;
  const scaled = read?.stretches.map(([first, end]) => [scale(first), scale(end)] as const) ?? [];
  return mergeStretches(scaled).map(([first, end]) => ({
    left: `min(${percent(first)}, 100% - 3px)`,
    width: percent(end - first),
  }));
}

function noteOf({ name, keyCount }: Strip, read: Read | undefined): string {
  if (name === 'orders' && !lab.loaded.includes(name)) return 'loads with your first statement';
  const total = counted(keyCount, 'key');
  if (read === undefined) return total;
  // A statement can read a key twice, or look for one that does not exist.
  if (read.keyCount > keyCount) return `${total}, ${counted(read.keyCount, 'read')}`;
  return `read ${read.keyCount.toLocaleString('en')} of ${total}`;
}

function rangeOf({ stretches, firstKey, lastKey }: Read): string {
  if (stretches.length > 1) return counted(stretches.length, 'separate range');
  if (firstKey === '') return 'an empty range';
  return firstKey === lastKey ? firstKey : `${firstKey} to ${lastKey}`;
}
</script>

{#each lab.strips as strip (strip.name)}
  {@const read = reads.find(({ strip: name }) => name === strip.name)}
  <div class="strip" data-strip={strip.name}>
    <div class="head">
      <span class="name">{strip.kind} <b>{strip.name}</b></span>
      <span class="note" class:active={read}>{noteOf(strip, read)}</span>
    </div>
    <div class="bar" class:empty={strip.keyCount === 0}>
      {#each spansOf(strip, read) as { left, width }, index (index)}
        <span style:left style:width></span>
      {/each}
    </div>
    <div class="detail">{read ? rangeOf(read) : `(${strip.columns.join(', ')})`}</div>
  </div>
{/each}

<style>
.strip + .strip {
  margin-block-start: var(--space-1);
}

.head {
  display: flex;
  gap: var(--space-2);
  justify-content: space-between;
}

.name,
.detail {
  overflow-wrap: anywhere;
}

.note {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}

.active {
  color: var(--accent);
  font-weight: 600;
}

.bar {
  position: relative;
  height: 0.875rem;
  background: repeating-linear-gradient(to right, var(--line) 0 1px, var(--band) 1px 3px);
}

.empty {
  background: none;
  outline: 1px dashed var(--line-strong);
  outline-offset: -1px;
}

.bar span {
  position: absolute;
  inset-block: 0;
  min-width: 3px;
  background: var(--c-current);
}

.detail {
  color: var(--ink-soft);
  font: var(--text-min) / 1.4 var(--font-mono);
}
</style>

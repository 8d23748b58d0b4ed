<script lang="ts">
// The end of the write-ahead log: the latest INSERT's record, with each part drawn to scale.
import { type RecordPart, recordParts } from './record.ts';
import type { RowsState } from './scenario.ts';
import { INDEXED_COLUMNS } from './world.ts';

/** The width of the drawing, which fits the largest record. */
const SCALE_BYTES = 92;
/** The centers of the key columns above, in percent: the table's, and then each index's. */
const CENTERS = [22, 61, 88];

let { state }: { state: RowsState } = $props();

const parts = $derived(recordParts(state));
const sizeBytes = $derived(state.record?.length ?? 0);
const isTorn = $derived(state.tornAtBytes !== undefined);
const status = $derived.by(() => {
  if (isTorn) return 'torn';
  return state.fate === 'durable' ? 'on disk' : 'not synced';
});

const percent = (bytes: number, wholeBytes: number) => `${(100 * bytes) / wholeBytes}%`;

/** Returns a curve from a key's column to its bytes in the record. */
function linkTo(part: RecordPart): string {
  const from = CENTERS[1 + INDEXED_COLUMNS.indexOf(part.column ?? '')];
  const to = (100 * (part.offset + part.sizeBytes / 2)) / SCALE_BYTES;
  return `M ${from} 0 C ${from} 7, ${to} 3, ${to} 10`;
}
</script>

<div>
  <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
    {#each parts.slice(1) as part (part.offset)}<path d={linkTo(part)} />{/each}
  </svg>
  <div class="log">
    {#if state.record}
      <div
        class="record shape"
        data-concept={isTorn ? 'corrupt' : state.fate}
        style:width={percent(sizeBytes, SCALE_BYTES)}
      >
        {#each parts as part (part.offset)}
          <span class="part" style:flex-grow={part.sizeBytes}>
            <b>{part.name}</b>
            {part.sizeBytes} B
          </span>
        {/each}
        {#if state.tornAtBytes !== undefined}
          <span class="missing" style:left={percent(state.tornAtBytes, sizeBytes)}>missing</span>
        {/if}
      </div>
    {/if}
  </div>
  <p class="name">
    <b>Write-ahead log</b>
    {#if state.isOff}<b class="status off">The power is off</b>
    {:else if state.record}<span class="status">one record, {sizeBytes} B, {status}</span>{/if}
  </p>
</div>

<style>
svg {
  display: block;
  width: 100%;
  height: 2rem;
}

path {
  fill: none;
  stroke: var(--line-strong);
  stroke-width: var(--stroke);
  vector-effect: non-scaling-stroke;
}

.name {
  display: flex;
  gap: var(--space-2);
  margin: var(--space-1) 0 0;
  font-size: var(--text-label);
  line-height: 1.25;
  white-space: nowrap;
}

.status {
  margin-inline-start: auto;
}

.off {
  color: var(--wrong);
}

.log {
  display: flex;
  height: 2.75rem;
  background: var(--band);
}

div.record.shape[data-concept] {
  position: relative;
  display: flex;
  padding: 0;
}

.part,
.missing {
  display: grid;
  place-content: center;
  font-size: var(--text-label);
  line-height: 1.2;
  text-align: center;
}

.part {
  flex-basis: 0;
  min-width: 0;
}

.part + .part {
  border-inline-start: 1px solid;
}

.missing {
  position: absolute;
  inset-block: 0;
  right: 0;
  overflow: hidden;
  background: var(--surface);
  border-inline-start: 2px dotted var(--c-corrupt);
  color: var(--c-corrupt);
}
</style>

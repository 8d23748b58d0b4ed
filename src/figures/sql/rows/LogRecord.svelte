<script lang="ts">
// The end of the write-ahead log: the latest INSERT's record, with each part drawn to scale.
import { recordParts } from './record.ts';
import type { RowsState } from './scenario.ts';

/** The width of the drawing, which fits the largest record. */
const SCALE_BYTES = 92;

let { state }: { state: RowsState } = $props();

const sizeBytes = $derived(state.record?.length ?? 0);
const isTorn = $derived(state.tornAtBytes !== undefined);
const status = $derived.by(() => {
  if (isTorn) return state.fate === 'lost' ? 'torn, discarded' : 'torn';
  if (state.fate === 'durable') return 'on disk';
  return state.isOff ? 'never synced' : 'not synced yet';
});

const percent = (bytes: number, wholeBytes: number) => `${(100 * bytes) / wholeBytes}%`;
</script>

<div>
  <p class="name">
    <b>Write-ahead log</b>
    {#if state.isOff}<b class="off">Power off</b>{/if}
    {#if state.record}<span class="status">{sizeBytes} bytes, {status}</span>{/if}
  </p>
  <div class="log">
    {#if state.record}
      <div
        class="record shape"
        data-concept={isTorn ? 'corrupt' : state.fate}
        style:width={percent(sizeBytes, SCALE_BYTES)}
      >
        {#each recordParts(state) as part, position (position)}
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
</div>

<style>
  .name {
    display: flex;
    gap: var(--space-2);
    margin: 0 0 var(--space-1);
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

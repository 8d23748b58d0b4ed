<script lang="ts">
// The end of the write-ahead log: the latest INSERT's record, with each part drawn to scale.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Unsynced from '../../../kit/draw/Unsynced.svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import { hueOf } from '../../../systems/store/draw/map/layout.ts';
import { type RowsState, recordParts } from './projection.ts';
import type { RowsEvent } from './world.ts';

/** The width of the drawing, which fits the largest record. */
const SCALE_BYTES = 90;

interface Props {
  state: RowsState;
  /** The type of the event that is in motion, and its progress. */
  moving: RowsEvent['type'] | undefined;
  progress: number;
}
let { state, moving, progress }: Props = $props();

const { record, fate, tornAtBytes } = $derived(state);
const isTorn = $derived(tornAtBytes !== undefined);
const isUnsynced = $derived(fate === 'volatile' && !isTorn);
/** A record is durable from the start of its way into the log, so it starts inside the disk. */
const lift = $derived(moving === 'file.durable' ? 1.875 * (1 - progress) : 0);
const status = $derived(isTorn ? `torn after ${tornAtBytes}` : fate === 'lost' ? fate : 'synced');
const note = $derived(
  record && !isUnsynced
    ? `one new record, ${record.length} bytes, ${status}`
    : 'earlier records not shown',
);
</script>

{#snippet parts({ length }: Uint8Array)}
  <p data-part="record" style:width={cssPercent(length, SCALE_BYTES)} style:bottom="{lift}rem">
    {#each recordParts(state) as { name, offset, sizeBytes }, place (place)}
      <span
        class={['ui-center', place > 0 && fate !== 'lost' ? 'entry-card' : 'shape']}
        data-concept={isUnsynced ? fate : undefined}
        data-part="logged-{place - 1}"
        style:flex-grow={sizeBytes}
        style:--hue={hueOf(name)}
      >
        {#if moving !== 'file.append' && offset + sizeBytes <= (tornAtBytes ?? Infinity)}
          <b>{name}</b>{sizeBytes} B
        {/if}
      </span>
    {/each}
    {#if tornAtBytes !== undefined}
      <span class="missing ui-center" style:left={cssPercent(tornAtBytes, length)}>missing</span>
    {/if}
  </p>
{/snippet}

<div style:--unsynced-wrap="normal">
  <Unsynced>
    <div class="room">
      {#if record && isUnsynced}{@render parts(record)}{/if}
    </div>
  </Unsynced>
  <Medium kind="disk" note={lift > 0 ? '' : note}>
    <Log --log-height="0">
      <div class="room">
        {#if record && !isUnsynced}{@render parts(record)}{/if}
      </div>
    </Log>
  </Medium>
</div>

<style>
.room,
p {
  position: relative;
  display: flex;
  height: 1.75rem;
  margin-inline-start: var(--space-1);
  font-size: var(--text-min);
  line-height: 1;
}

span {
  flex-basis: 0;
  min-width: 0;
  text-align: center;
}

[data-concept='volatile'] {
  border: var(--stroke) dashed var(--tone);
}

.missing {
  position: absolute;
  inset: 0;
  background: var(--surface);
  border-inline-start: 2px dotted;
  color: var(--c-corrupt);
}
</style>

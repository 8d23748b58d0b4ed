<script lang="ts">
// A record on its way to the disk, reduced to its length, its checksum and its entry. The checksum
// is drawn as its 32 bits.
import { range } from 'd3';
import { RecordFrame } from '../../../kit/engine.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Append } from './projection.ts';
import { runningChecksum } from './record-view.ts';

interface Props {
  append: Append;
  /** The opacity of the frame, or null to draw only the payload. */
  framed?: number | null;
  /** The part of the payload that the checksum covers so far, from 0 to 1. */
  summed?: number;
  isSynced?: boolean;
}
let { append, framed = 1, summed = 1, isSynced = false }: Props = $props();

const { log, record } = $derived(append);
const [key, value] = $derived(record.operation);
const length = $derived(record.size - RecordFrame.size);
const count = $derived(Math.ceil(summed * length));
const checksum = $derived(runningChecksum(log, record, count));
</script>

<div class="block">
  <div
    class="frame"
    data-part="frame"
    style:opacity={framed}
    style:display={framed === null ? 'none' : undefined}
  >
    <span data-field="length" data-part="length">length <b>{length}</b></span>
    <span data-field="checksum" data-part="checksum">
      checksum
      <span class="bits" aria-hidden="true">
        {#each range(32) as bit (bit)}<i class={{ set: count > 0 && (checksum >>> bit) & 1 }}
          ></i>{/each}
      </span>
    </span>
  </div>
  <div class="payload" data-part="payload">
    <Card entry={{ key, value, record: isSynced ? 'durable' : 'volatile' }} />
    {#if summed > 0 && summed < 1}<i class="sweep" style:--summed="{summed * 100}%"></i>{/if}
  </div>
</div>

<style>
.block,
.frame,
.payload {
  display: flex;
  gap: 1px;
  height: 100%;
  min-width: 0;
}

.frame {
  flex: none;
}

.payload {
  --card-height: 100%;
  position: relative;
  flex: auto;
}

[data-field] {
  display: grid;
  flex: auto;
  grid-template: 1.1rem 1fr / minmax(0, auto);
  place-items: center;
  min-width: 2.5rem;
  padding: 1px 1.2cqi 2px;
  background: var(--tint);
  font-size: var(--text-min);
  color: var(--tint-ink);
}

[data-field]:global([data-focus]) {
  z-index: 1;
}

b {
  max-width: 100%;
  font: 700 clamp(var(--text-label), 2.8cqi, 1.25rem) / 1.2 var(--font-mono);
}

.bits {
  gap: 1px;
  display: grid;
  grid-template: repeat(4, 1fr) / repeat(8, 1fr);
  width: 100%;
  height: 85%;
}

.bits i {
  background: var(--tint-ink);

  &:not(.set) {
    background: color-mix(in srgb, var(--tint-ink) 15%, transparent);
  }
}

/* A changing width would need a layout on each frame. */
.sweep {
  position: absolute;
  z-index: 1;
  inset: 0;
  background: linear-gradient(
    to right,
    color-mix(in srgb, var(--highlight) 35%, transparent) calc(var(--summed) - 3px),
    var(--highlight) 0 var(--summed),
    transparent 0
  );
}
</style>

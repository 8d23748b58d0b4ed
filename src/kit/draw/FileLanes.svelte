<script lang="ts">
// Draws the page cache and disk lanes of every file, on a common scale.
import type { FilesState, Segment } from '../worlds/projections/files.ts';
import CacheAndDisk from './CacheAndDisk.svelte';
import { layoutLanes } from './file-lanes.ts';

interface Props {
  state: FilesState;
  /** Bytes represented by the full width. Fixing it keeps the scale steady as files grow. */
  capacityBytes?: number;
  /** Returns a short label for a segment. By default, segments have no label. */
  label?: (segment: Segment) => string;
  /** ID of the segment that the current event refers to. */
  current?: string | undefined;
  /** Uses compact lanes and omits the scale, for figures with many files. */
  isDense?: boolean;
}
let { state, capacityBytes = 4096, label = () => '', current, isDense = false }: Props = $props();

const layout = $derived(layoutLanes(state, capacityBytes, label));
const percent = (part: number) => `${part * 100}%`;
</script>

<div class="lanes" data-dense={isDense ? '' : undefined}>
  {#each layout.lanes as lane (lane.key)}
    <div class="file" role="group" aria-label="File {lane.name}">
      <p class="head">
        <span class="shape name" data-concept={lane.nameConcept} title={lane.nameTitle}>
          {lane.name}
        </span>
        <span class="count">{lane.size} B, <b>{lane.durableBytes} B</b> durable</span>
      </p>
      <p class="lane-name" style:grid-row="2">page cache</p>
      <p class="lane-name" style:grid-row="3">disk</p>
      <div class="strip">
        <CacheAndDisk
          boxes={lane.boxes}
          ticks={layout.ticks.map(({ at }) => at)}
          watermark={lane.watermark}
          isCurrent={({ key }) => key === current}
          isOff={state.power === 'off'}
        />
      </div>
      <div class="scale" aria-hidden="true">
        {#each layout.ticks as tick (tick.at)}
          {#if tick.label}<span style:inset-inline-start={percent(tick.at)}>{tick.label}</span>{/if}
        {/each}
      </div>
    </div>
  {:else}
    <p class="empty">The disk is empty.</p>
  {/each}
</div>

<style>
.lanes {
  --lane: 3rem;
  --gap: 0.75rem;
  display: grid;
  gap: var(--space-6);
}

.lanes[data-dense] {
  --lane: 1.25rem;
  --gap: 0.375rem;
  gap: var(--space-4);
}

.lanes[data-dense] .scale {
  display: none;
}

.lanes[data-dense] .head {
  padding-block-end: var(--space-2);
}

.file {
  display: grid;
  grid-template: auto var(--lane) calc(var(--gap) + var(--lane)) auto / 5.5rem 1fr;
}

.file p {
  margin: 0;
}

.head {
  grid-column: 2;
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-4);
  padding-block-end: var(--space-3);
}

.name {
  padding: 0 var(--space-3);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.75;
}

.count {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.count b {
  font-weight: 600;
  color: var(--c-durable);
}

.lane-name {
  grid-column: 1;
  align-self: end;
  height: var(--lane);
  padding-inline-end: var(--space-3);
  font-size: var(--text-label);
  line-height: var(--lane);
  color: var(--ink-soft);
}

.strip {
  grid-row: 2 / 4;
  grid-column: 2;
}

.scale {
  position: relative;
  grid-row: 4;
  grid-column: 2;
  height: 1.75rem;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.scale span {
  position: absolute;
  top: 0.5rem;
  translate: -50% 0;
}

.scale span:first-child {
  translate: 0 0;
}

.scale span:last-child {
  translate: -100% 0;
}

.empty {
  margin: 0;
  color: var(--ink-soft);
}

@container figure (width < 40rem) {
  .file {
    --gap: 2rem; /* one line of text plus the tip of the watermark */
    grid-template: auto auto var(--lane) calc(var(--gap) + var(--lane)) auto / 1fr;
  }
  .head,
  .strip,
  .scale {
    grid-column: 1;
  }
  .strip {
    grid-row: 3 / 5;
  }
  .scale {
    grid-row: 5;
  }
  .lane-name {
    grid-row: 2 !important;
    height: auto;
    line-height: 1.5;
  }
  .lane-name + .lane-name {
    z-index: 1;
    grid-row: 4 !important;
    align-self: start;
    justify-self: end; /* syncing bytes pass on the left */
    pointer-events: none;
  }
  .lanes[data-dense] .file {
    --gap: 0.375rem;
  }
  .lanes[data-dense] .lane-name {
    display: none;
  }
}
</style>

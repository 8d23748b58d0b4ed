<script lang="ts">
// One store of the race, as a function of its state and the time. Each square is an order.
// Coordinates are percentages, so the drawing fills any width. Inserting an element restyles its
// siblings, so the elements that come and go are in small groups.
import { easeCubicIn, interpolateArray, scaleLinear } from 'd3';
import { ramp } from '../../../../kit/draw/ramp.ts';
import type { SyncMode } from '../../../../kit/engine.ts';
import { SYNC_TICKS } from '../../../../kit/worlds/store/timed-store.ts';
import { atRisk, type LaneState, type RaceState } from './projection.ts';
import { DELAY_TICKS, TRIP_TICKS } from './world.ts';

interface Props {
  mode: SyncMode;
  lane: LaneState;
  phase: RaceState['phase'];
  nowTicks: number;
}
let { mode, lane, phase, nowTicks }: Props = $props();

type Point = [x: number, y: number];

const RULES = {
  none: 'doesn’t sync',
  normal: `syncs after ${DELAY_TICKS / 10} ms`,
  full: 'syncs first',
};
const [CLIENT, DOOR, MEMORY, DISK, WIDTH] = [5, 19, 22, 63, 37];
const ROWS = 4;

const { orders, durable, acknowledged, syncTicks, lost } = $derived(lane);
const isOff = $derived(phase === 'off');
const shown = $derived(isOff ? orders.slice(0, Math.max(acknowledged, durable)) : orders);

const partOf = (startTicks: number, ticks: number) =>
  ramp(nowTicks, [startTicks, startTicks + ticks]);
const trackOf = (client: number) => 7 + client * 33.5;
const onTrack = scaleLinear([CLIENT, DOOR]);

/** A box fills from the right, so that an order never crosses those ahead of it. */
function slot(left: number, nth: number): Point {
  return [left + WIDTH - 3.3 - Math.floor(nth / ROWS) * 3, 7 + (nth % ROWS) * 22.3];
}

function placeOf(nth: number, { client, appendedTicks }: LaneState['orders'][number]): Point {
  if (nth < durable) return slot(DISK, nth);
  if (isOff) return slot(MEMORY, nth - durable);
  const entering = interpolateArray<Point>([DOOR, trackOf(client)], slot(MEMORY, nth - durable));
  const syncing = interpolateArray(entering(partOf(appendedTicks, TRIP_TICKS)), slot(DISK, nth));
  return syncing(syncTicks === null ? 0 : easeCubicIn(partOf(syncTicks, SYNC_TICKS)));
}

function conceptOf(nth: number): string | undefined {
  if (nth < durable) return 'durable';
  return nth >= acknowledged ? undefined : isOff ? 'lost' : 'volatile';
}
</script>

{#snippet square([x, y]: Point, concept?: string)}
  <rect
    class="shape order"
    style:stroke-width="1"
    data-concept={concept}
    x="{x}%"
    y="{y}%"
    width="2.3%"
    height="18%"
  />
{/snippet}

{#snippet box(x: number, concept?: string)}
  <rect class="shape box" data-concept={concept} x="{x}%" width="{WIDTH}%" height="100%" rx="4" />
{/snippet}

<div class="lane" role="group" aria-label="Sync {mode}" data-part={mode} data-bare>
  <span class="ui-note ui-ellipsis"><b><code>{mode}</code></b> {RULES[mode]}</span>
  {#if phase !== 'ready'}
    <span><b>{acknowledged}</b> acknowledged</span>
    <span class={{ missing: !!lost }} data-part="losses">
      <b>{lost ?? atRisk(lane)}</b>
      {lost === null ? 'at risk' : 'lost'}
    </span>
  {/if}
  <div class="track">
    <svg width="100%" height="100%" aria-hidden="true">
      {@render box(MEMORY, isOff ? 'lost' : 'volatile')}
      {@render box(DISK)}
      <g>
        {#if mode === 'normal' && orders[durable] && syncTicks === null && !isOff}
          {const part = $derived(partOf(orders[durable].appendedTicks, DELAY_TICKS))}
          <rect
            x="{MEMORY}%"
            y="97%"
            width="{WIDTH * part}%"
            height="4"
            style:fill="var(--c-volatile)"
          />
        {/if}
      </g>
      {#each lane.sendTicks as sendTicks, client (client)}
        {const y = $derived(trackOf(client))}
        {const isWaiting = $derived(sendTicks === null && !isOff)}
        <line
          x2="{MEMORY}%"
          y1="{y + 9}%"
          y2="{y + 9}%"
          x1="{CLIENT}%"
          style:stroke="var(--line)"
        />
        <rect
          class={['shape', { waiting: isWaiting }]}
          x="0.7%"
          y="{y - 2}%"
          width="3.6%"
          height="20%"
        />
        <line class="shape" x2="{CLIENT}%" y1="{y + 20}%" y2="{y + 20}%" />
        <g>
          {#if isWaiting && lane.queue.includes(client)}
            {@render square([DOOR, y])}
          {:else if phase === 'racing' && sendTicks !== null && nowTicks >= sendTicks}
            {@render square([onTrack(partOf(sendTicks, TRIP_TICKS)), y])}
          {:else if phase === 'racing' && sendTicks !== null && orders.some((one) => one.client === client)}
            {const x = $derived(onTrack(1 - partOf(sendTicks - TRIP_TICKS, TRIP_TICKS)) + 1)}
            <circle class="shape" data-concept="committed" cx="{x}%" cy="{y + 9}%" r="3" />
          {/if}
        </g>
      {/each}
      {#each { length: Math.ceil(shown.length / ROWS) }, column (column)}
        <g>
          {#each shown.slice(column * ROWS, (column + 1) * ROWS) as order, row (row)}
            {const nth = $derived(column * ROWS + row)}
            {@render square(placeOf(nth, order), conceptOf(nth))}
          {/each}
        </g>
      {/each}
    </svg>
  </div>
</div>

<style>
.lane {
  display: grid;
  grid-template: 1.25rem minmax(0, 1fr) / minmax(0, 1fr) auto 4.25rem;
  gap: var(--space-1) var(--space-2);
  align-items: center;
  font-size: var(--text-label);
  white-space: nowrap;
}

b {
  font: 700 var(--text-ui) / 1.2 var(--font-mono);
  color: var(--ink);
}

[data-part='losses'] {
  padding-inline: var(--space-1);
  text-align: end;
}

.missing,
.missing b {
  background: var(--wrong);
  color: var(--on-solid);
}

.track {
  position: relative;
  grid-column: 1 / -1;
  height: 100%;
}

/* Containment stops a layout here, but not at a grid item. */
svg {
  position: absolute;
  contain: size layout;
  overflow: visible;
}

.waiting {
  fill: var(--highlight);
}

.order[data-concept='volatile'] {
  fill: color-mix(in srgb, var(--tone) 40%, var(--surface));
  stroke-dasharray: 3 1.5;
}

/* As in Medium.svelte, an erased memory has the same colors in both themes. */
.box[data-concept='lost'] {
  fill: #080c0a;
}

.order[data-concept='lost'] {
  stroke: #ec5f9f;
}
</style>

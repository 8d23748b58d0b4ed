<script lang="ts">
// One order: its client, its copies in memory and on the disk, and the verdict if it is missing.
// During a step, whatever differs between the step's two states travels to its place.
import { easeSinInOut, scaleLinear } from 'd3';
import Laptop from '../../../kit/draw/Laptop.svelte';
import { mix } from '../../../kit/draw/ramp.ts';
import type { Between } from '../../../kit/play/run-player.svelte.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Entry } from '../../../systems/store/lsm/state.ts';
import type { WriteState } from '../../../systems/store/projections/store.ts';
import { isRejected, type OrdersState, viewOf } from './projection.ts';

interface Props {
  write: WriteState;
  state: OrdersState;
  between: Between<OrdersState> | undefined;
  progress: number;
  /** False until the story has reached the order's verdict. */
  isExplained: boolean;
  /** Set if the disk's own cache is drawn, between the memory and the disk. */
  hasDiskCache: boolean;
}
let { write, state, between, progress, isExplained, hasDiskCache }: Props = $props();

/** Only labels. Every order has the same value, so that all records have one size. */
const PURCHASES = ['rye bread', 'two coffees', 'lemon cake', 'a bagel', 'green tea', 'apple pie'];
const RESPONSES = {
  waiting: { stage: 'waiting' },
  durable: { stage: 'acknowledged', tone: 'success' },
  written: { stage: 'acknowledged', tone: 'success' },
  error: { stage: 'error', tone: 'trouble' },
  nothing: { stage: 'no response' },
} as const;
const OUTCOMES = {
  lost: 'Acknowledged, but lost',
  broken: 'Guarantee broken',
  gone: 'Lost, never acknowledged',
};
const [CLIENT, MEMORY, DISK_CACHE] = [-1, 0, 1];
/** The search for a missing order takes the first part of its step, and the verdict follows. */
const searched = scaleLinear([0, 0.6], [0, 1]).clamp(true);
const tipPercent = scaleLinear([0.6, 0.85], [100, 0]).clamp(true);

const disk = $derived(hasDiskCache ? DISK_CACHE + 1 : MEMORY + 1);
const order = $derived(`order ${write.id}`);
const purchase = $derived(PURCHASES[write.id % PURCHASES.length] as string);
const to = $derived(viewOf(write.id, state));
const from = $derived(between && progress < 1 ? viewOf(write.id, between.before) : to);
const isSubject = $derived(between?.step.focus.includes(`order-${write.id}`) === true);
const isAtRisk = $derived(!to.verdict && !to.isOnDisk && to.record !== 'unstored');
/** The column from which the log record comes. */
const source = $derived(
  from.isOnDisk || to.verdict ? disk : from.record === 'unstored' ? DISK_CACHE : MEMORY,
);
const search = $derived(isSubject ? progress : 1);

function travel(start: number, end: number, part = progress): number {
  return mix(start, end, easeSinInOut(part));
}
</script>

{#snippet card(column: number, value: string, record?: Entry['record'] | 'corrupt', key = order)}
  <div class="carrier" style:--at={column}>
    <Card entry={{ key, value, record }} />
    {#if record}<span class="sr-only">{record}</span>{/if}
  </div>
{/snippet}

<li data-told={to.response} data-outcome={to.verdict} data-part="order-{write.id}">
  <Laptop name="sync: {write.sync}" call="Order {write.id}" {...RESPONSES[from.response]} />
  {#if to.isInMemory && isAtRisk}
    {const note = $derived(to.response === 'error' ? 'sync failed' : purchase)}
    {@render card(travel(from.isInMemory ? MEMORY : CLIENT, MEMORY), note, 'volatile')}
  {:else if to.isInMemory && to.verdict}
    {@render card(travel(from.isInMemory ? MEMORY : disk, MEMORY), 'recovered')}
  {:else if to.isInMemory}
    <span class="carrier ui-small ui-soft">copy of {order}</span>
  {/if}
  {#if to.isOnDisk}
    {@render card(travel(source, disk), purchase, to.record === 'torn' ? 'corrupt' : 'durable')}
  {:else if to.record === 'unstored' && state.store.phase !== 'off'}
    {@render card(travel(source, DISK_CACHE), purchase, 'volatile')}
  {/if}
  {#if from.response !== to.response}
    <div class="carrier" style:--at={travel(MEMORY - 0.3, CLIENT + 0.25)}>
      <b class="reply">{to.response === 'error' ? 'error' : 'OK'}</b>
    </div>
  {:else if isSubject && between?.step.name === 'Timer'}
    <span class="timer" style:scale="{1 - progress} 1"></span>
  {/if}
  {#if to.verdict && to.verdict !== 'kept' && isExplained}
    {#if tipPercent(search) > 0}
      {@render card(travel(CLIENT + 0.5, disk, searched(search)), purchase, 'lost', `${order}?`)}
    {/if}
    <p class="outcome" style:--tip="{tipPercent(search)}%">
      <b>{isRejected(write, state.store) ? 'Rejected' : OUTCOMES[to.verdict]}</b>
      <span>not in memory, not on disk</span>
    </p>
  {/if}
</li>

<style>
li {
  display: grid;
  grid-template: minmax(0, 1fr) / var(--columns);
  column-gap: var(--space-1);
  line-height: 1.15;
  text-align: center;
}

li > :global(.client) {
  grid-area: 1 / 1;
  justify-self: center;
  width: min(96%, 10rem);
  line-height: calc(1.6 - var(--density) / 10);
}

.carrier,
.timer {
  --card-height: min(2.75rem, 100%);
  --card-width: 11rem;
  --card-text: 1em;
  display: grid;
  grid-area: 1 / 2;
  grid-template: 100% / 100%;
  place-items: center;
  transform: translateX(calc(var(--at, 0) * (100% + var(--space-1))));

  & > :global(.entry) {
    max-width: 88%;
  }
}

.reply {
  padding: var(--space-1) var(--space-2);
  background: var(--x-committed);
  border-radius: 1rem;
  color: var(--on-solid);
}

[data-told='error'] .reply {
  background: var(--wrong);
}

.timer {
  place-self: end center;
  width: min(86%, 11rem);
  height: 5px;
  background: var(--c-volatile);
  transform-origin: left;
}

/* A verdict is a label that points at the client and covers both media, so it is in neither. */
.outcome {
  --base: calc(var(--tip) + var(--space-3));
  z-index: 1;
  display: grid;
  grid-area: 1 / 2 / auto / -1;
  place-content: center;
  place-self: center end;
  width: calc(100% + 3px);
  height: min(2.75rem, 100%);
  background: var(--wrong);
  color: var(--on-solid);
  clip-path: polygon(var(--tip) 50%, var(--base) 0, 100% 0, 100% 100%, var(--base) 100%);
}

.outcome span {
  font-size: var(--text-min);
}

[data-outcome='gone'] .outcome {
  background: var(--line);
  color: var(--ink);
}
</style>

<script lang="ts">
// One order: its client, its copies in memory and on the disk, and the verdict if it is missing.
// During a step, whatever differs between the step's two states travels to its place.
import { easeSinInOut, interpolateNumber, scaleLinear } from 'd3';
import Laptop from '../../../kit/draw/Laptop.svelte';
import type { Between } from '../../../kit/play/run-player.svelte.ts';
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import { isRejected, type OrdersState, viewOf } from './projection.ts';

interface Props {
  write: WriteState;
  state: OrdersState;
  between: Between<OrdersState> | undefined;
  progress: number;
  /** False until the story has reached the order's verdict. */
  isExplained: boolean;
}
let { write, state, between, progress, isExplained }: Props = $props();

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
const [CLIENT, MEMORY, DISK] = [-1, 0, 1];
/** The search for a missing order takes the first part of its step, and the verdict follows. */
const searched = scaleLinear([0, 0.6], [0, 1]).clamp(true);
const tipPercent = scaleLinear([0.6, 0.85], [100, 0]).clamp(true);

const order = $derived(`order ${write.id}`);
const purchase = $derived(PURCHASES[write.id % PURCHASES.length] as string);
const to = $derived(viewOf(write.id, state));
const from = $derived(between && progress < 1 ? viewOf(write.id, between.before) : to);
const isSubject = $derived(between?.step.focus.includes(`order-${write.id}`) === true);
const isSyncing = $derived(to.isOnDisk && !from.isOnDisk && !to.verdict);
const isAtRisk = $derived(!to.verdict && (isSyncing || !to.isOnDisk));
const search = $derived(isSubject ? progress : 1);

function travel(start: number, end: number, part = progress): number {
  return interpolateNumber(start, end)(easeSinInOut(part));
}
</script>

{#snippet card(column: number, concept: string, title: string, note: string)}
  <div class="carrier" style:transform="translateX({column * 100}%)">
    <div class="shape" data-concept={concept}>
      <b>{title}</b><span class="sr-only">, {concept}</span><span>{note}</span>
    </div>
  </div>
{/snippet}

<li data-told={to.response} data-outcome={to.verdict} data-part="order-{write.id}">
  <Laptop name="sync: {write.sync}" call="Order {write.id}" {...RESPONSES[from.response]} />
  {#if to.isInMemory && isAtRisk}
    {const note = $derived(to.response === 'error' ? 'sync failed' : purchase)}
    {@render card(travel(from.isInMemory ? MEMORY : CLIENT, MEMORY), 'volatile', order, note)}
  {:else if to.isInMemory && to.verdict}
    {@render card(travel(from.isInMemory ? MEMORY : DISK, MEMORY), 'copy', 'Recovered', purchase)}
  {:else if to.isInMemory}
    <span class="carrier ui-small ui-soft">copy of {order}</span>
  {/if}
  {#if isSyncing}
    {@render card(travel(MEMORY, DISK), 'volatile', order, 'syncing')}
  {:else if to.record === 'unstored'}
    {#if state.store.phase !== 'off'}{@render card(DISK, 'volatile', order, 'in disk cache')}{/if}
  {:else if to.isOnDisk}
    {@render card(DISK, to.record === 'torn' ? 'corrupt' : 'durable', order, purchase)}
  {/if}
  {#if from.response !== to.response}
    <div class="carrier" style:transform="translateX({travel(MEMORY - 0.3, CLIENT + 0.25) * 100}%)">
      <b class="reply">{to.response === 'error' ? 'error' : 'OK'}</b>
    </div>
  {:else if isSubject && between?.step.name === 'Timer'}
    <span class="timer" style:scale="{1 - progress} 1"></span>
  {/if}
  {#if to.verdict && to.verdict !== 'kept' && isExplained}
    {#if tipPercent(search) > 0}
      {@render card(travel(CLIENT + 0.5, DISK, searched(search)), 'sought', `${order}?`, purchase)}
    {/if}
    <p class="outcome" style:--tip="{tipPercent(search)}%">
      <b>{isRejected(write, state.store) ? 'Rejected' : OUTCOMES[to.verdict]}</b>
      <span>{purchase}: not in memory, not on disk</span>
    </p>
  {/if}
</li>

<style>
li {
  display: grid;
  grid-template: minmax(0, 1fr) / var(--columns);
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
  display: grid;
  grid-area: 1 / 2;
  place-items: center;
}

.shape,
.outcome {
  display: grid;
  place-content: center;
  width: min(86%, 11rem);
  height: min(2.75rem, 100%);

  & > span {
    font-size: var(--text-min);
  }
}

[data-concept='copy'] {
  --tone: var(--c-durable);
  background: var(--c-durable-wash);
}

[data-concept='sought'] {
  --tone: var(--c-lost);
  border-style: dotted;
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
  grid-area: 1 / 2 / auto / 4;
  place-self: center end;
  width: calc(100% + 3px);
  background: var(--wrong);
  color: var(--on-solid);
  clip-path: polygon(var(--tip) 50%, var(--base) 0, 100% 0, 100% 100%, var(--base) 100%);
}

[data-outcome='gone'] .outcome {
  background: var(--line);
  color: var(--ink);
}
</style>

<script lang="ts">
// The schedule editor: each program's steps are cards in its own column, in execution order from
// the top. Dragging a card or moving it with the arrow keys starts a new run and shows its result.
//
// Cards are positioned with CSS instead of reordered in the DOM, so a dragged card stays the same
// element. The cards share one tab stop: Left and Right select a card, and Up and Down move it.
import { rove } from '../../../kit/draw/roving.ts';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { capitalize } from '../../../kit/text/format.ts';
import { exampleOf } from './examples.ts';
import Person from './Person.svelte';
import { checkedKeys, type IsolationState } from './projection.ts';
import { moved, partOf, placed } from './schedule.ts';

interface Props {
  now: IsolationState;
  /** Defined while a step moves something. Its result appears afterward. */
  leg: { before: IsolationState; progress: number } | undefined;
  onreorder: (order: string) => void;
}
let { now, leg, onreorder }: Props = $props();

const uid = $props.id();
const { plan, results, ends } = $derived(now);
const done = $derived((leg?.before ?? now).results);
const clients = $derived(exampleOf(plan.story).clients);
const places = $derived(placed(plan.order));
const programs = $derived(clients.map((client) => client.program()));

let lanes: HTMLElement;
/** The card being dragged, identified by its column and step number. */
let dragged: string | undefined = $state.raw();
let focused = $state.raw({ client: 0, step: 0 });

const placeOf = (client: number, step: number) =>
  places.findIndex((at) => at.client === client && at.step === step);

/** The position of the card that is the tab stop. A new example may not have the focused card. */
const tabStop = $derived(Math.max(placeOf(focused.client, focused.step), 0));

function textOf(client: number, step: number): string {
  const checked = step === programs[client]?.length && checkedKeys(now, client);
  // Two keys leave no room for the word “commit”.
  if (checked && checked.length > 1) return `check ${checked.join(', ')}`;
  if (checked) return `commit: check ${checked.join(', ') || 'no keys'}`;
  return programs[client]?.[step]?.text ?? clients[client]?.end ?? '';
}

function move(from: number, to: number): void {
  const order = moved(plan.order, from, to);
  if (order !== plan.order) onreorder(order);
}

function onkeydown(event: KeyboardEvent, place: number): void {
  rove(event, lanes, 'row');
  const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  // Move past the next step of another program, because a program's own steps keep their order.
  let to = place + by;
  while (plan.order[to] === plan.order[place]) to += by;
  if (to >= 0 && to < plan.order.length) move(place, to);
}

function onpointerdown(event: PointerEvent, key: string): void {
  const card = event.currentTarget as HTMLElement;
  const target = event.target as Element;
  const isOnGrip = target.closest('.grip') !== null;
  if (event.button !== 0 || (event.pointerType !== 'mouse' && !isOnGrip)) return;
  card.setPointerCapture(event.pointerId);
  dragged = key;
}

function onpointermove(event: PointerEvent, key: string, place: number): void {
  if (dragged !== key) return;
  const { top, height } = lanes.getBoundingClientRect();
  const to = Math.floor(((event.clientY - top) / height) * plan.order.length);
  move(place, to);
}
</script>

{#snippet card(client: number, step: number)}
  {const place = $derived(placeOf(client, step))}
  {const key = $derived(partOf({ client, step }))}
  {const end = $derived(step === programs[client]?.length ? ends[client] : undefined)}
  <button
    class="card"
    type="button"
    tabindex={place === tabStop ? 0 : -1}
    data-moves
    data-part={key}
    data-done={place < done.length}
    data-end={end}
    style:z-index={leg && place === done.length ? 2 : undefined}
    data-dragged={dragged === key}
    style:transform="translateY(calc({place} * var(--row)))"
    onfocus={() => (focused = { client, step })}
    onkeydown={(event) => onkeydown(event, place)}
    onpointerdown={(event) => onpointerdown(event, key)}
    onpointermove={(event) => onpointermove(event, key, place)}
    onlostpointercapture={() => (dragged = undefined)}
  >
    <span class="sheet">
      <span class="ui-ellipsis">{textOf(client, step)}</span>
      <span class="result ui-soft ui-ellipsis">{done[place]}&nbsp;</span>
    </span>
    {#if plan.story === 'Write skew' && step === 0 && results[place]}
      {const progress = $derived(done[place] ? undefined : leg?.progress)}
      <span class="seen" aria-hidden="true" {@attach travel(() => progress, { from: 'ward' })}>
        {#each results[place] === '2 of 2' ? [0, 1] : [client] as doctor (doctor)}
          <svg viewBox="-12 35 24 33" data-node={doctor + 1}><Person /></svg>
        {/each}
      </span>
    {/if}
    <span class="sr-only">
      , step {place + 1} of {places.length}; press Up or Down to move it, and Left or Right to
      select another step
    </span>
    <span class="grip">
      <svg viewBox="0 0 16 24" aria-hidden="true"><path d="M4 9l4-4 4 4M4 15l4 4 4-4" /></svg>
    </span>
  </button>
{/snippet}

<div class="lanes" style:--lanes={clients.length} style:--rows={places.length}>
  {#each clients as client, i (client.name)}
    <b id="{uid}-{i}">
      {capitalize(client.name)}{clients.length > 2 ? '' : '’s transaction'}
    </b>
  {/each}
  <div class="rows" bind:this={lanes}>
    {#each programs as steps, client (client)}
      <div class="lane" role="group" aria-labelledby="{uid}-{client}">
        {#each { length: steps.length + 1 }, step}
          {@render card(client, step)}
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
.lanes {
  --row: min(var(--lanes-height) / var(--rows), 3.5rem);
  display: grid;
  grid-template-columns: repeat(var(--lanes), minmax(0, 1fr));
  column-gap: var(--space-2);
}

.rows {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  height: calc(var(--rows) * var(--row));
  background: linear-gradient(to top, var(--line) 1px, transparent 0) 0 0 / 100% var(--row);
}

.lane {
  position: relative;
}

.card {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  align-items: center;
  height: var(--row);
  padding: 0 0 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) dashed var(--line-strong);
  border-radius: var(--radius);
  text-align: start;
  cursor: grab;
}

.card[data-done='true'] {
  border: var(--stroke) solid var(--ink);
}

.card:global([data-focus]) {
  z-index: 1;
}

.card:is([data-dragged='true'], :focus-visible) {
  z-index: 1;
  background: var(--c-current-wash);
}

.sheet {
  flex: 1;
  min-width: 0;
  font-size: var(--text-label);
  line-height: 1.15;
}

.sheet span {
  display: block;
}

[data-end='committed'] .result {
  font-weight: 600;
  color: var(--s-committed);
}

[data-end='refused'] .result {
  font-weight: 600;
  color: var(--c-corrupt);
}

/* A copy of the doctors whom the step found on call. */
.seen {
  position: absolute;
  inset: auto 1.5rem 3px auto;
  display: flex;
}

.seen svg {
  width: 0.75rem;
  fill: var(--tone);
  stroke: none;
}

/* The area in which a touch drags the card instead of scrolling the page. */
.grip {
  z-index: 1;
  display: grid;
  place-items: center end;
  width: var(--target);
  height: 100%;
  margin-inline-start: -1.25rem;
  touch-action: none;
}

svg {
  width: 1rem;
  margin-inline-end: var(--space-1);
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: 1.5;
}
</style>

<script lang="ts">
// The schedule editor: each program's steps are cards in its own column, in execution order from
// the top. Dragging a card or moving it with the arrow keys starts a new run and shows its result.
//
// Cards are positioned with CSS instead of reordered in the DOM, so a dragged card stays the same
// element. The cards share one tab stop: Left and Right select a card, and Up and Down move it.
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { IsolationScenario } from './scenario.ts';
import { moved, placed } from './schedule.ts';
import { displayName, type ProgramStep, storyOf } from './stories.ts';

interface Props {
  player: PlayerOf<IsolationScenario>;
  /** Invites the reader to drag the second program's first step. */
  hasHint: boolean;
  onorder: (order: string) => void;
}
let { player, hasHint, onorder }: Props = $props();

const state = $derived(player.state);
const plan = $derived(state.plan);
const clients = $derived(storyOf(plan.story).clients);
const places = $derived(placed(plan.order));
const programs = $derived(clients.map((client) => client.program()));

let lanes: HTMLElement;
/** The card being dragged, identified by its column and step number. */
let held: string | undefined = $state.raw();
let focused = $state.raw({ client: 0, step: 0 });

const placeOf = (client: number, step: number) =>
  places.findIndex((at) => at.client === client && at.step === step);

/** The position of the card that is the tab stop. A new story may not have the focused card. */
const stop = $derived(Math.max(placeOf(focused.client, focused.step), 0));

function textOf(client: number, step: number): string {
  return programs[client]?.[step]?.text ?? clients[client]?.end ?? '';
}

function move(from: number, to: number): void {
  const order = moved(plan.order, from, to);
  if (order !== plan.order) onorder(order);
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

function onpointerdown(event: PointerEvent, key: string, place: number): void {
  const card = event.currentTarget as HTMLElement;
  const target = event.target as Element;
  const isOnGrip = target.closest('.handle, .hint') !== null;
  if (event.button !== 0 || (event.pointerType !== 'mouse' && !isOnGrip)) return;
  card.setPointerCapture(event.pointerId);
  held = key;
  if (target.closest('.hint')) move(place, place - 1); // a tap on the hint is enough
}

function onpointermove(event: PointerEvent, key: string, place: number): void {
  if (held !== key) return;
  const { top, height } = lanes.getBoundingClientRect();
  const to = Math.floor(((event.clientY - top) / height) * plan.order.length);
  const target = Math.min(Math.max(to, 0), plan.order.length - 1);
  if (target !== place) move(place, target);
}
</script>

{#snippet card(client: number, step: number)}
  {@const place = placeOf(client, step)}
  {@const key = `${client}-${step}`}
  {@const end = step === programs[client]?.length ? state.ends[client] : undefined}
  <button
    class="card"
    type="button"
    tabindex={place === stop ? 0 : -1}
    data-moves
    data-done={place < state.said.length}
    data-current={place === state.said.length - 1 && state.finding === undefined}
    data-end={end}
    data-held={held === key}
    style:transform="translateY({place * 100}%)"
    onfocus={() => (focused = { client, step })}
    onkeydown={(event) => onkeydown(event, place)}
    onpointerdown={(event) => onpointerdown(event, key, place)}
    onpointermove={(event) => onpointermove(event, key, place)}
    onlostpointercapture={() => (held = undefined)}
  >
    <span class="sheet">
      <span class="text">{textOf(client, step)}</span>
      <span class="said">{state.said[place] ?? ' '}</span>
      <span class="sr-only">
        , step {place + 1} of {places.length}; press Up or Down to move it, and Left or Right to
        select another step
      </span>
    </span>
    <svg class="grip" viewBox="0 0 16 24" aria-hidden="true">
      <path d="M4 9l4-4 4 4M4 15l4 4 4-4" />
    </svg>
    <span class="handle"></span>
    {#if hasHint && client === 1 && step === 0}<span class="hint" aria-hidden="true">
        Drag me up
      </span>{/if}
  </button>
{/snippet}

<div
  class="lanes"
  class:isNarrow={clients.length > 2}
  style:--lanes={clients.length}
  style:--rows={places.length}
>
  {#each clients as client, i (client.name)}
    <p id="lane-{player.scenario.id}-{i}">
      {displayName(client.name)}{clients.length > 2 ? '' : '’s transaction'}
    </p>
  {/each}
  <div class="rows" bind:this={lanes}>
    {#each programs as steps, client (client)}
      <div class="lane" role="group" aria-labelledby="lane-{player.scenario.id}-{client}">
        {#each [...(steps as readonly ProgramStep[]), null] as _, step (step)}
          {@render card(client, step)}
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
.lanes {
  --row: 3.25rem;
  display: grid;
  grid-template-columns: repeat(var(--lanes), minmax(0, 1fr));
  column-gap: var(--space-2);
}

p {
  margin: 0;
  padding-inline: var(--space-2);
  font-weight: 600;
}

.rows {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  height: calc(var(--rows) * var(--row));
  background: repeating-linear-gradient(
    transparent 0 calc(var(--row) - 1px),
    var(--line) calc(var(--row) - 1px) var(--row)
  );
}

.lane {
  position: relative;
}

.card {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  height: var(--row);
  padding: 2px 0;
  background: none;
  border: 0;
  text-align: start;
  cursor: grab;
}

.card[data-held='true'] {
  z-index: 1;
  cursor: grabbing;
}

.sheet {
  flex: 1;
  min-width: 0;
  padding: 2px var(--space-2);
  background: var(--surface);
  border: var(--stroke) dashed var(--line-strong);
  border-inline-end: 0;
  border-radius: var(--radius) 0 0 var(--radius);
  line-height: 1.35;
}

.text,
.said {
  display: block;
  overflow: hidden;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-overflow: ellipsis;
  white-space: nowrap;
}

.said {
  color: var(--ink-soft);
}

.grip {
  flex: none;
  width: 1.75rem;
  height: 100%;
  padding-inline: 0.375rem;
  background: var(--surface);
  border: var(--stroke) dashed var(--line-strong);
  border-inline-start: 0;
  border-radius: 0 var(--radius) var(--radius) 0;
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: 1.5;
}

/* The area in which a touch drags the card instead of scrolling the page. */
.handle {
  position: absolute;
  inset: 0 0 0 auto;
  width: var(--target);
  touch-action: none;
}

.hint {
  position: absolute;
  right: 0;
  bottom: calc(100% + 6px);
  padding: var(--space-1) var(--space-3);
  background: var(--accent);
  border-radius: var(--radius);
  font-weight: 600;
  color: var(--on-solid);
  touch-action: none;
}

.hint::after {
  position: absolute;
  top: calc(100% - 1px);
  right: 6px;
  border: 8px solid transparent;
  border-top-color: var(--accent);
  border-bottom: 0;
  content: '';
}

[data-done='true'] > :is(.sheet, .grip) {
  border-style: solid;
  border-color: var(--ink);
}

[data-end='committed'] .said {
  font-weight: 600;
  color: var(--s-committed);
}

[data-end='refused'] .said {
  font-weight: 600;
  color: var(--c-corrupt);
}

[data-current='true'] > :is(.sheet, .grip),
[data-held='true'] > :is(.sheet, .grip) {
  border-color: var(--c-current);
  background: var(--accent-wash);
}

.card:focus-visible {
  z-index: 1;
  outline-offset: -2px;
}

@container figure (width < 40rem) {
  .lanes {
    --row: var(--target);
    column-gap: var(--space-1);
  }

  .sheet {
    padding: 1px var(--space-1);
  }

  /* With three columns, a card has room for only one or two words. */
  .isNarrow .grip {
    width: 1.5rem;
    padding-inline: 0.25rem;
  }
}

@container figure (width < 23rem) {
  .text,
  .said {
    font-family: var(--font-ui);
  }
}
</style>

<script lang="ts">
// A meeting room's hours against time (scene.ts). Ann's read set sweeps out a rectangle, and the
// reader moves Bob's bookings into it or out of it, by a drag, a press on the place or an arrow key.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { settingsOf, showWith } from '../../../kit/play/settings.ts';
import { BOOKED_HOUR, clock, covers, FIRST_HOUR, HOURS, WANTED_HOUR } from './reads.ts';
import type { validation } from './scenario.ts';
import { BEGIN_X, CARD_WIDTH, COMMIT_X, cardX, sceneOf, timeAt } from './scene.ts';
import { hoursAt, TIMES, type Time } from './world.ts';

let { player }: { player: PlayerOf<typeof validation> } = $props();

const CONCEPTS = { committed: 'committed', aborted: 'corrupt', 'gave up': undefined };

let plot: HTMLElement;
let selected = $state(Infinity);
/** The pointer's position on the time axis, during a drag. */
let draggedX: number | undefined = $state();

const plan = $derived(settingsOf(player));
const times = $derived(plan.others.map((_, nth): Time => plan.times?.[nth] ?? 'during'));
const moved = $derived(Math.max(Math.min(selected, plan.others.length - 1), 0));
const { before = player.state, after, progress } = $derived({ ...player.between });
const { spans, seen, others, conflictHour } = $derived(after ?? before);
const { result, stage } = $derived(player.state);
const { x, read, asked, checked, booked } = $derived(sceneOf(plan, before, after, progress));
const concept = $derived(result ? CONCEPTS[result] : x > BEGIN_X ? 'volatile' : undefined);
const hint = $derived(conflictHour ? 'Drag Bob out of the rectangle' : 'Drag Bob anywhere');
const labeledHour = $derived(
  HOURS.find((hour) => covers(spans, hour) && !hoursAt(plan, 'during').includes(hour)),
);
const isOverwritten = (nth: number) =>
  result === 'committed' && plan.others[nth] === WANTED_HOUR && times[nth] !== 'after';

/** Shows the verdict for a place, unless another booking of Bob's has that hour. */
function place(hour: number, time: Time | undefined): void {
  const holder = plan.others.indexOf(hour);
  if (!time || !HOURS.includes(hour) || (holder >= 0 && holder !== moved)) return;
  if (holder === moved && time === times[moved] && player.isAtEnd) return;
  const others = plan.others.toSpliced(moved, 1, hour);
  showWith(player, { others, times: times.toSpliced(moved, 1, time) });
}

function point({ clientX, clientY }: MouseEvent): number {
  const { left, top, width, height } = plot.getBoundingClientRect();
  const pointedX = (100 * (clientX - left)) / width;
  const row = Math.floor((HOURS.length * (clientY - top)) / height);
  place(HOURS[Math.max(row, 0)] ?? HOURS.at(-1)!, timeAt(pointedX));
  return Math.min(Math.max(pointedX - CARD_WIDTH / 2, 0), 100 - CARD_WIDTH);
}

function nudge(event: KeyboardEvent, hour: number): void {
  const down = { ArrowUp: -1, ArrowDown: 1 }[event.key] ?? 0;
  const right = { ArrowLeft: -1, ArrowRight: 1 }[event.key] ?? 0;
  if (down + right === 0 || event.shiftKey || event.altKey) return;
  event.preventDefault();
  do hour += down;
  while (down !== 0 && plan.others.includes(hour));
  place(hour, TIMES[TIMES.indexOf(times[moved]!) + right]);
}
</script>

<div
  class="ui-narrow plane"
  style="--begin: {BEGIN_X}%; --commit: {COMMIT_X}%; --card: {CARD_WIDTH}%; --now: {x}%"
>
  <div class="ui-note ui-mono" style:line-height="var(--row)">
    {#each HOURS as hour (hour)}<p>{clock(hour)}</p>{/each}
  </div>
  <!-- svelte-ignore a11y_click_events_have_key_events (the bookings take the keys) -->
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions (as above) -->
  <div
    class="plot"
    role="group"
    aria-label="Meeting room calendar"
    bind:this={plot}
    onclick={(event) => (event.target as Element).closest('button') || point(event)}
  >
    <span class="box ui-note" style:left="1.5%">before</span>
    <b class="box shape transaction" data-part="transaction" data-concept={concept}>
      <span>{result ? `Ann: ${result}` : 'Ann’s transaction'}</span>
    </b>
    <span class="box ui-note" style:right="1.5%">after</span>
    {#each spans as { from, to } (from)}
      <div
        class={['rectangle', { isChanged: checked === 1 && conflictHour }]}
        data-part="read-set"
        style="--at: {from - FIRST_HOUR}; --rows: {read * (to - from)}"
        style:opacity={Math.sign(read)}
      >
        {#if checked < 1}<i class="ui-extent" style:width="{100 * checked}%"></i>{/if}
        {#each { length: Math.floor(read * (to - from) + 0.2) }, nth}
          <p class="ui-spread">
            <span class="ui-small">{seen.includes(from + nth) ? 'booked' : 'free'}</span>
            {#if from + nth === labeledHour && x > COMMIT_X - 4}<b>Ann’s read set</b>{/if}
          </p>
        {/each}
      </div>
    {/each}
    {#if !hoursAt(plan, 'before').includes(BOOKED_HOUR)}
      <span class="box ui-panel" style:left="1.5%" style:--at={BOOKED_HOUR - FIRST_HOUR}>
        booked
      </span>
    {/if}
    {#if !result || after}<i class="now" data-label={result ? '' : 'now'}></i>{/if}
    {#if asked !== undefined}
      <b
        class="box shape ann"
        data-part="ann"
        data-concept={result === 'aborted' ? 'lost' : concept}
        style:--at={asked * (WANTED_HOUR - FIRST_HOUR + 1) - 1}
      >
        <span>Ann</span>
      </b>
    {/if}
    {#each checked === 1 ? others.filter((one) => one !== WANTED_HOUR) : [] as hour (hour)}
      {const isRead = $derived(covers(spans, hour))}
      <b class={['box finding', isRead ? 'ui-bad' : 'ui-note']} style:--at={hour - FIRST_HOUR}>
        ← {isRead ? (conflictHour ? 'conflict' : 'missed') : 'not read'}
      </b>
    {/each}
    {#each plan.others as hour, nth (nth)}
      <button
        class="box shape bob"
        type="button"
        tabindex={nth === moved || stage !== 'new' ? 0 : -1}
        aria-label="Bob books {clock(hour)} {times[nth]} Ann’s transaction. Arrow keys move it."
        data-part="bob-{hour}"
        data-concept={isOverwritten(nth) ? 'lost' : booked.includes(hour) ? 'version' : undefined}
        style:--at={hour - FIRST_HOUR}
        style:left="{(nth === moved ? draggedX : undefined) ?? cardX(plan, nth)}%"
        onfocus={() => (selected = nth)}
        onclick={() => place(hour, times[nth])}
        onkeydown={(event) => nudge(event, hour)}
        onpointerdown={({ currentTarget, pointerId, button }) => {
          selected = nth;
          if (button === 0) currentTarget.setPointerCapture(pointerId);
        }}
        onpointermove={(event) => {
          if (event.currentTarget.hasPointerCapture(event.pointerId)) draggedX = point(event);
        }}
        onlostpointercapture={() => (draggedX = undefined)}
      >
        <b>Bob</b>
      </button>
    {/each}
  </div>
  <p class="ui-note ui-spread axis">
    <b style:color="var(--accent)">{result && !after ? hint : ''}</b> time →
  </p>
</div>

<style>
.plane {
  --row: min(2.3rem, (var(--stage-room, 100rem) - 2.5rem) / 9);
  display: grid;
  grid-template: calc(8 * var(--row)) auto / 2.7rem minmax(0, 1fr);
  padding-block-start: var(--row);
  font-size: var(--text-label);
  white-space: nowrap;
  user-select: none;
}

.plot {
  position: relative;
  background: linear-gradient(var(--line) 1px, transparent 0) 0 0 / 100% var(--row);
  cursor: pointer;
}

/* The limits of Ann's transaction. */
.plot::before {
  position: absolute;
  inset: 0 calc(100% - var(--commit)) 0 var(--begin);
  border-inline: 1px dashed var(--line-strong);
  content: '';
}

.box {
  position: absolute;
  top: calc(var(--at, -1) * var(--row) + 5px);
  display: grid;
  place-content: center;
  width: var(--card);
  height: calc(var(--row) - 9px);
  padding: 0;
}

.transaction {
  left: var(--begin);
  width: calc(var(--commit) - var(--begin));
}

.rectangle {
  position: absolute;
  top: calc(var(--at) * var(--row));
  left: var(--begin);
  display: grid;
  grid-auto-rows: var(--row);
  align-items: center;
  width: calc(min(var(--now), var(--commit)) - var(--begin));
  height: calc(var(--rows) * var(--row) + 1px);
  padding-inline: 3px;
  background: var(--band);
  border: 2px solid var(--ink);
  isolation: isolate;
}

.isChanged {
  background: var(--c-corrupt-wash);
  border-color: var(--c-corrupt);
}

/* The time that validation has looked back over. */
.rectangle > i {
  z-index: -1;
  right: 0;
  background: var(--c-current-wash);
}

.now {
  position: absolute;
  inset: 0 auto 0 calc(var(--now) - 1px);
  border-inline-start: 2px solid var(--ink);
}

.now::after {
  position: absolute;
  top: 100%;
  translate: -50%;
  font-style: normal;
  content: attr(data-label);
}

.ann,
.finding {
  left: calc(var(--commit) + 2%);
}

.finding {
  background: var(--surface);
}

.bob {
  font: inherit;
  cursor: grab;
  touch-action: none;
  transition: inset var(--motion-quick) var(--motion-ease);
}

/* The target is taller than the card. */
.bob::after {
  position: absolute;
  inset: -8px -4px;
  content: '';
}

:is(.bob, .transaction):not([data-concept]) {
  border-style: dotted;
}

.axis {
  grid-column: 2;
  border-block-start: var(--stroke) solid var(--line-strong);
}
</style>

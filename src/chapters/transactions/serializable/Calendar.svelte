<script lang="ts">
// A meeting room's day, with a row per hour. Ann's read set is a frame around the hours that she
// read, and Bob's bookings land inside or outside it. Bob's hours share one tab stop.
import { rove } from '../../../kit/draw/roving.ts';
import { BOOKED_HOUR, clock, FIRST_HOUR, HOURS, WANTED_HOUR } from './reads.ts';
import { setBooking, type ValidationPlayer } from './replan.ts';

let { player }: { player: ValidationPlayer } = $props();

const RESULTS = { committed: 'Ann: committed', refused: 'Ann: aborted' } as const;

let calendar: HTMLElement | undefined = $state.raw();
let focusedHour = $state(FIRST_HOUR);

const now = $derived(player.state);
const rowOf = (hour: number) => hour - FIRST_HOUR + 1;
const isBooked = (hour: number) => now.others.some((other) => other.hour === hour);

/** Shows the validation and its result. */
function commit(): void {
  if (now.result === undefined) player.seek(player.length);
}
</script>

<div class="calendar" role="group" aria-label="Meeting room calendar" bind:this={calendar}>
  {#each HOURS as hour (hour)}
    <span class="hour" style:grid-row={rowOf(hour)}>{clock(hour)}</span>
  {/each}
  {#each now.spans as { from, to } (from)}
    <div class="frame" data-result={now.result} style:grid-row="{rowOf(from)} / {rowOf(to)}">
      <span>Ann read {to - from === 1 ? 'this hour' : 'these hours'}</span>
    </div>
  {/each}
  <button
    class="slot ann"
    type="button"
    data-result={now.result}
    aria-disabled={now.result !== undefined}
    style:grid-row={rowOf(WANTED_HOUR)}
    onclick={commit}
  >
    <span class="card">
      {now.result ? RESULTS[now.result] : `Commit Ann’s ${clock(WANTED_HOUR)}`}
    </span>
  </button>
  <span class="slot earlier" style:grid-row={rowOf(BOOKED_HOUR)}>
    <span class="card">Booked earlier</span>
  </span>
  {#each HOURS as hour (hour)}
    <button
      class="slot bob"
      type="button"
      tabindex={hour === focusedHour ? 0 : -1}
      data-booked={isBooked(hour)}
      data-conflict={hour === now.conflictHour}
      style:grid-row={rowOf(hour)}
      onfocus={() => (focusedHour = hour)}
      onkeydown={(event) => rove(event, calendar, 'column', '.bob')}
      onclick={() => setBooking(player, hour, !isBooked(hour))}
    >
      <span class="card free">+ Book for Bob</span>
      <span class="card booking" data-moves>
        {hour === now.conflictHour ? 'Bob: conflict' : 'Bob booked'}
      </span>
      <span class="sr-only">at {clock(hour)}{isBooked(hour) ? '; press to remove' : ''}</span>
    </button>
  {/each}
</div>

<style>
.calendar {
  display: grid;
  grid-template: repeat(8, var(--target)) / 2.9rem repeat(2, minmax(0, 1fr));
  margin-top: var(--space-4);
  background: repeating-linear-gradient(var(--line) 0 1px, transparent 1px var(--target));
  border-bottom: 1px solid var(--line);
}

.hour {
  grid-column: 1;
  padding: 2px 0.4rem 0 0;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-align: end;
  color: var(--ink-soft);
}

.frame {
  --edge: var(--ink);
  position: relative;
  grid-column: 2 / -1;
  background: var(--band);
  border: 2.5px solid var(--edge);
  border-radius: var(--radius);
}

.frame[data-result='committed'] {
  --edge: var(--s-committed);
}

.frame[data-result='refused'] {
  --edge: var(--c-corrupt);
  background: var(--c-corrupt-wash);
}

.frame span {
  position: absolute;
  top: -0.85rem;
  left: -2.5px;
  padding: 0 var(--space-2);
  background: var(--edge);
  border-radius: var(--radius);
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.1rem;
  color: var(--on-solid);
}

.slot {
  position: relative;
  display: grid;
  grid-column: 2;
  padding: 6px 4px;
  background: none;
  border: 0;
  font: inherit;
  font-size: var(--text-label);
  color: var(--ink);
  outline-offset: -3px;
}

button:not([aria-disabled='true']) {
  cursor: pointer;
}

.card {
  display: grid;
  grid-area: 1 / 1;
  place-items: center;
  border: var(--stroke) solid transparent;
  border-radius: var(--radius);
  font-weight: 600;
  white-space: nowrap;
}

.ann .card {
  background: var(--accent);
  color: var(--on-solid);
}

.ann[data-result='committed'] .card {
  background: var(--s-committed);
}

.ann[data-result='refused'] .card {
  background: var(--surface);
  border: var(--stroke) dashed var(--c-corrupt);
  color: var(--c-corrupt);
}

.earlier .card {
  background: var(--c-lost-wash);
  border-color: var(--line-strong);
  font-weight: 400;
}

.bob {
  grid-column: 3;
}

.free {
  border: 1px dashed var(--line-strong);
  font-weight: 400;
  color: var(--ink-soft);
}

.bob:hover .free {
  border-color: var(--ink);
  color: var(--ink);
}

.booking {
  background: var(--c-durable);
  color: var(--on-solid);
}

[data-conflict='true'] .booking {
  background: var(--c-corrupt);
}

[data-booked='true'] .free {
  visibility: hidden;
}

[data-booked='false'] .booking {
  visibility: hidden;
  opacity: 0;
  transform: translateX(1.5rem);
}

@container figure (width >= 40rem) {
  .slot {
    padding-inline: 6px;
    font-size: var(--text-ui);
  }
}
</style>

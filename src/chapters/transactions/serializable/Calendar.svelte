<script lang="ts">
// A meeting room's day, with a row per hour. Ann's read set is a frame around the hours that she
// read, and Bob's bookings land inside or outside it. Bob's hours share one tab stop.
import { rove } from '../../../kit/draw/roving.ts';
import { BOOKED_HOUR, clock, FIRST_HOUR, HOURS, WANTED_HOUR } from './reads.ts';
import type { ValidationState } from './scenario.ts';

interface Props {
  now: ValidationState;
  setBooking: (hour: number, isBooked: boolean) => void;
}
let { now, setBooking }: Props = $props();

const CONCEPTS = { 'not committed': 'volatile', committed: 'version', aborted: 'lost' };

let calendar: HTMLElement | undefined = $state.raw();
let focusedHour = $state(FIRST_HOUR);

const status = $derived(now.result ?? 'not committed');
const rowOf = (hour: number) => hour - FIRST_HOUR + 1;
const isBooked = (hour: number) => now.others.includes(hour);
const isDoubleBooked = $derived(status === 'committed' && isBooked(WANTED_HOUR));
</script>

<div class="calendar" role="group" aria-label="Meeting room calendar" bind:this={calendar}>
  {#each HOURS as hour (hour)}
    <span class="ui-note ui-mono hour" style:grid-row={rowOf(hour)}>{clock(hour)}</span>
  {/each}
  {#each now.spans as { from, to } (from)}
    <div
      class="frame"
      data-part="read-set"
      data-result={now.result}
      style:grid-row="{rowOf(from)} / {rowOf(to)}"
    >
      <b>Ann read {to - from === 1 ? clock(from) : 'these hours'}</b>
    </div>
  {/each}
  <span class="slot" style:grid-row={rowOf(WANTED_HOUR)}>
    <b
      class={['shape card', { absent: !now.hasAsked }]}
      data-part="ann"
      data-concept={isDoubleBooked ? 'corrupt' : CONCEPTS[status]}
    >
      <span>Ann: {status}</span>
    </b>
  </span>
  <span class="slot" style:grid-row={rowOf(BOOKED_HOUR)}>
    <span class="shape card">Booked earlier</span>
  </span>
  {#each HOURS as hour (hour)}
    <button
      class="slot bob"
      type="button"
      tabindex={hour === focusedHour ? 0 : -1}
      style:grid-row={rowOf(hour)}
      onfocus={() => (focusedHour = hour)}
      onkeydown={(event) => rove(event, calendar, 'column', '.bob')}
      onclick={() => setBooking(hour, !isBooked(hour))}
    >
      {#if isBooked(hour)}
        {const isLost = $derived(isDoubleBooked && hour === WANTED_HOUR)}
        <b class="shape card" data-concept={isLost ? 'corrupt' : 'version'} data-part="bob-{hour}">
          Bob: {isLost ? 'overwritten' : 'committed'}
        </b>
      {:else}
        <span class="ui-note card free">+ Book for Bob</span>
      {/if}
      <span class="sr-only">at {clock(hour)}{isBooked(hour) ? '; press to remove' : ''}</span>
    </button>
  {/each}
</div>

<style>
.calendar {
  --row: min(var(--target), (var(--stage-room, 100rem) - 1.75rem) / 8);
  display: grid;
  grid-template: repeat(8, var(--row)) / 2.9rem repeat(2, minmax(0, 1fr));
  max-width: 40rem;
  margin: var(--space-2) auto 0;
  background: linear-gradient(var(--line) 1px, transparent 0) 0 0 / 100% var(--row);
}

.hour {
  grid-column: 1;
}

.frame {
  --edge: var(--ink);
  grid-column: 2 / -1;
  background: var(--band);
  border: 2.5px solid var(--edge);
}

.frame[data-result='aborted'] {
  --edge: var(--c-corrupt);
  background: var(--c-corrupt-wash);
}

.frame b {
  position: relative;
  display: table;
  margin: -0.85rem 0 0 -2.5px;
  padding-inline: var(--space-2);
  background: var(--edge);
  font-size: var(--text-label);
  color: var(--on-solid);
}

.slot {
  display: grid;
  grid-column: 2;
  padding: 7px;
  background: none;
  border: 0;
  outline-offset: -3px;
}

.bob {
  grid-column: 3;
  cursor: pointer;
}

.card {
  display: grid;
  place-items: center;
  font-size: var(--text-label);
  white-space: nowrap;
}

.absent {
  visibility: hidden;
}

.free {
  border: 1px dashed var(--line-strong);
}

.bob:hover .free {
  border-color: var(--ink);
}
</style>

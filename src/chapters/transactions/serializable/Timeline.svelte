<script lang="ts">
// The timeline of the validation figure, with keys from left to right and versions from the top.
// The read set is a band from the read version to the commit, and each concurrent commit is a mark
// in its own row.
import { BOOKED_HOUR, clock, FIRST_HOUR, HOURS, WANTED_HOUR } from './reads.ts';
import { setBooking, type ValidationPlayer } from './replan.ts';
import { annsBooking } from './scenario.ts';

let { player }: { player: ValidationPlayer } = $props();

const now = $derived(player.state);
const plan = $derived(now.plan);
/** The first grid row below the hours. A row per concurrent commit follows, then the commit row. */
const FIRST_ROW = 2;
const lastRow = $derived(FIRST_ROW + plan.others.length + 1);

const columnOf = (hour: number) => hour - FIRST_HOUR + 2;
</script>

{#snippet booking(hour: number, row: number, concept?: string, part?: string)}
  <b
    class="ui-cell shape"
    data-concept={concept}
    data-part={part}
    style:grid-area="{row} / {columnOf(hour)}"
  >
    <span>{hour}</span>
  </b>
{/snippet}

<div class="ui-note plane" style:grid-template-rows="repeat({lastRow}, 2rem)">
  <span>Hour</span>
  {#each HOURS as hour (hour)}<span class="ui-mono hour">{hour}</span>{/each}
  {#each now.spans as { from, to } (from)}
    <div
      class="shape span"
      data-part="read-set"
      style:grid-area="{FIRST_ROW} / {columnOf(from)} / -1 / {columnOf(to)}"
    ></div>
  {/each}
  <span style:grid-area="{FIRST_ROW} / 1">{now.since === undefined ? '' : 'Ann reads'}</span>
  {@render booking(BOOKED_HOUR, FIRST_ROW)}
  {#each now.others as { hour, version }, i (version)}
    <span style:grid-area="{FIRST_ROW + 1 + i} / 1">Bob commits</span>
    {@render booking(hour, FIRST_ROW + 1 + i, 'version', `bob-${hour}`)}
  {/each}
  <span style:grid-area="{lastRow} / 1">Ann ends</span>
  {#if now.hasAsked}
    {@render booking(WANTED_HOUR, lastRow, annsBooking(now).concept, 'ann')}
  {/if}
</div>
<div class="ui-note plane" role="group" aria-label="Bob’s bookings">
  <span>Book for Bob</span>
  {#each HOURS as hour (hour)}
    {@const isBooked = plan.others.includes(hour)}
    <button
      class="shape"
      type="button"
      data-concept={isBooked ? 'version' : undefined}
      aria-pressed={isBooked}
      aria-label="Book for Bob at {clock(hour)}"
      onclick={() => setBooking(player, hour, !isBooked)}
    >
      {hour}
    </button>
  {/each}
</div>

<style>
.plane {
  display: grid;
  grid-template-columns: 5.25rem repeat(8, minmax(0, 1fr));
  align-items: center;
}

.hour,
b {
  justify-self: center;
}

.span {
  align-self: stretch;
  background: var(--band);
}

button {
  min-height: var(--target);
  margin: var(--space-3) 1px 0;
  padding: 0;
  cursor: pointer;
}

.plane button[aria-pressed='true'] {
  color: var(--on-solid);
}
</style>

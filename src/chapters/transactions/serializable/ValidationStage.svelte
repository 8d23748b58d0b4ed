<script lang="ts">
// The timeline of the validation figure, with keys from left to right and versions from the top.
// The read set is a band from the read version to the commit, and each concurrent commit is a mark
// in its own row.
import ReadChoice from './ReadChoice.svelte';
import { BOOKED_HOUR, clock, FIRST_HOUR, HOURS, WANTED_HOUR } from './reads.ts';
import { setBooking, type ValidationPlayer } from './replan.ts';

let { player }: { player: ValidationPlayer } = $props();

const now = $derived(player.state);
const plan = $derived(now.plan);
/** The first grid row below the hours. A row per concurrent commit follows, then the commit row. */
const FIRST_ROW = 2;
const lastRow = $derived(FIRST_ROW + plan.others.length + 1);

const columnOf = (hour: number) => hour - FIRST_HOUR + 2;
</script>

<!-- A column fits a word or, on a phone, only its hour. -->
{#snippet said(word: string, hour: number)}<span class="word">{word}</span><span class="short">
    {hour}
  </span>{/snippet}

<ReadChoice {player} />

<div class="plane" style:--last={lastRow}>
  <span class="version" style:grid-row="1">hour</span>
  {#each HOURS as hour (hour)}
    <span class="hour" style:grid-column={columnOf(hour)}>{hour}</span>
  {/each}
  {#each now.spans as { from, to } (from)}
    <div
      class="span"
      data-result={now.result}
      style:grid-column="{columnOf(from)} / {columnOf(to)}"
      style:grid-row="{FIRST_ROW} / {lastRow + 1}"
    ></div>
  {/each}
  <span class="version" style:grid-row={FIRST_ROW}>
    {now.since === undefined ? '' : 'Ann reads'}
  </span>
  <span class="mark" style:grid-column={columnOf(BOOKED_HOUR)} style:grid-row={FIRST_ROW}>
    {@render said('booked', BOOKED_HOUR)}
  </span>
  {#each now.others as { hour, version }, i (version)}
    <span class="version" style:grid-row={FIRST_ROW + 1 + i}>Bob</span>
    <span
      class="mark"
      data-hit={hour === now.conflictHour}
      style:grid-column={columnOf(hour)}
      style:grid-row={FIRST_ROW + 1 + i}
    >
      {@render said('booked', hour)}
    </span>
  {/each}
  <span class="version" style:grid-row={lastRow}>Ann ends</span>
  {#if now.hasAsked}
    <span
      class="mark own"
      data-result={now.result}
      style:grid-column={columnOf(WANTED_HOUR)}
      style:grid-row={lastRow}
    >
      {@render said('books', WANTED_HOUR)}
    </span>
  {/if}
</div>
<div class="plane others" role="group" aria-label="Bob’s bookings">
  <span class="version">Book for Bob</span>
  {#each HOURS as hour (hour)}
    <button
      type="button"
      aria-pressed={plan.others.includes(hour)}
      aria-label="Book for Bob at {clock(hour)}"
      onclick={() => setBooking(player, hour, !plan.others.includes(hour))}
    >
      {hour}
    </button>
  {/each}
</div>

<style>
.plane {
  display: grid;
  grid-template-rows: 1.5rem repeat(calc(var(--last) - 1), 1.875rem);
  grid-template-columns: 4.75rem repeat(8, minmax(0, 1fr));
  align-items: center;
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.hour {
  grid-row: 1;
  text-align: center;
  color: var(--ink-soft);
}

.version {
  grid-column: 1;
  color: var(--ink-soft);
}

.span {
  align-self: stretch;
  margin-inline: 1px;
  background: var(--band);
  border: 2px solid var(--ink);
}

.span[data-result='refused'] {
  background: var(--c-corrupt-wash);
  border-color: var(--c-corrupt);
}

.mark {
  z-index: 1;
  justify-self: center;
  padding: 0 var(--space-1);
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
}

.mark[data-hit='true'] {
  border: 2.5px solid var(--c-corrupt);
  font-weight: 600;
  color: var(--c-corrupt);
}

.own {
  border: 2px dashed var(--ink);
  font-weight: 600;
}

.own[data-result='committed'] {
  border: 2px solid var(--s-committed);
  color: var(--s-committed);
}

.own[data-result='refused'] {
  text-decoration: line-through;
  color: var(--c-corrupt);
}

.short {
  display: none;
}

.others {
  grid-template-rows: auto;
  margin-top: var(--space-3);
}

button {
  min-height: var(--target);
  margin-inline: 1px;
  padding: 0;
  background: var(--surface);
  border: var(--stroke) dashed var(--line-strong);
  cursor: pointer;
}

button[aria-pressed='true'] {
  border: 2px solid var(--ink);
  font-weight: 600;
}

@container figure (width < 40rem) {
  .word {
    display: none;
  }

  .short {
    display: inline;
  }
}
</style>

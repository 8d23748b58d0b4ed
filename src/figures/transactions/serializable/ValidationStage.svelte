<script lang="ts">
// The stage of the validation figure, with keys from left to right and versions from top to bottom.
// The read set is a band from the read version to the commit, and each concurrent commit is a mark
// in its own row.
import { scriptOf } from '../../../player/history.ts';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import {
  BOOKED_HOUR,
  clock,
  FIRST_HOUR,
  HOURS,
  READ_NAMES,
  type ReadName,
  WANTED_HOUR,
} from './reads.ts';
import type { ValidationScenario } from './scenario.ts';
import type { ValidationAction } from './world.ts';

let { player }: { player: PlayerOf<ValidationScenario> } = $props();

const now = $derived(player.state);
const plan = $derived(now.plan);
/** The first grid row below the hours. A row per concurrent commit follows, then the commit row. */
const FIRST_ROW = 2;
const lastRow = $derived(FIRST_ROW + plan.others.length + 1);

const columnOf = (hour: number) => hour - FIRST_HOUR + 2;

function change(changed: Partial<ValidationAction>): void {
  const action = { ...plan, ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}

function toggle(hour: number): void {
  const { others } = plan;
  change({
    others: others.includes(hour) ? others.filter((one) => one !== hour) : [...others, hour],
  });
}
</script>

<!-- A column fits a word or, on a phone, only its hour. -->
{#snippet said(word: string, hour: number)}<span class="word">{word}</span><span class="short">{hour}</span>{/snippet}

<label class="read">
  Read set
  <select value={plan.read} onchange={({ currentTarget }) => change({ read: currentTarget.value as ReadName })}>
    {#each READ_NAMES as name (name)}<option>{name}</option>{/each}
  </select>
</label>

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
  <span class="version" style:grid-row={FIRST_ROW}>{now.since === undefined ? '' : 'begins'}</span>
  <span class="mark" style:grid-column={columnOf(BOOKED_HOUR)} style:grid-row={FIRST_ROW}>{@render said('booked', BOOKED_HOUR)}</span>
  {#each now.others as { hour, version }, i (version)}
    <span class="version" style:grid-row={FIRST_ROW + 1 + i}>other</span>
    <span
      class="mark"
      data-hit={hour === now.conflictHour}
      style:grid-column={columnOf(hour)}
      style:grid-row={FIRST_ROW + 1 + i}>{@render said('booked', hour)}</span
    >
  {/each}
  <span class="version" style:grid-row={lastRow}>commits</span>
  {#if now.hasAsked}
    <span
      class="mark own"
      data-result={now.result}
      style:grid-column={columnOf(WANTED_HOUR)}
      style:grid-row={lastRow}>{@render said('books', WANTED_HOUR)}</span
    >
  {/if}
</div>
<div class="plane others" role="group" aria-label="Others book">
  <span class="version">others book</span>
  {#each HOURS as hour (hour)}
    <button
      type="button"
      aria-pressed={plan.others.includes(hour)}
      aria-label="Another transaction books {clock(hour)}"
      onclick={() => toggle(hour)}>{hour}</button
    >
  {/each}
</div>

<style>
  .read {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    margin-bottom: var(--space-3);
  }

  select {
    min-width: 0;
    min-height: var(--target);
    padding: 0 var(--space-2);
    background: var(--surface);
    border: var(--stroke) solid var(--line-strong);
    border-radius: var(--radius);
    font-family: var(--font-mono);
    color: var(--ink);
  }

  .plane {
    display: grid;
    grid-template-rows: 1.5rem repeat(calc(var(--last) - 1), 1.875rem);
    grid-template-columns: 3.75rem repeat(8, minmax(0, 1fr));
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

<script lang="ts">
// The opening stage of the validation figure: the calendar, the choice of read, and, where there is
// room, the three phases of the run.
import Calendar from './Calendar.svelte';
import ReadChoice from './ReadChoice.svelte';
import { clock, spanText, WANTED_HOUR } from './reads.ts';
import type { ValidationPlayer } from './replan.ts';

let { player }: { player: ValidationPlayer } = $props();

const now = $derived(player.state);
const phase = $derived(now.hasAsked ? 2 : now.others.length > 0 ? 1 : 0);
const read = $derived(now.spans.map(spanText).join(' and ') || 'nothing');
const booked = $derived(now.others.map(({ hour }) => clock(hour)).join(', ') || 'nothing');
const verdict = $derived(
  now.conflictHour !== undefined
    ? `Yes, at ${clock(now.conflictHour)}. Ann aborts.`
    : now.result && `No. Ann books ${clock(WANTED_HOUR)}.`,
);
const phases = $derived([
  ['Ann checks the calendar', `She has read ${read}.`],
  ['Bob books without waiting', `He has booked ${booked}.`],
  ['Did Bob write where Ann read?', verdict ?? 'The database checks when Ann commits.'],
]);
</script>

<div class="stage">
  <div>
    <ReadChoice {player} />
    <ol>
      {#each phases as [title, detail], i (title)}
        <li aria-current={i === phase ? 'step' : undefined}><b>{title}</b>{detail}</li>
      {/each}
    </ol>
  </div>
  <Calendar {player} />
</div>

<style>
ol {
  display: none;
  gap: var(--space-3);
  margin: var(--space-6) 0 0;
  padding: 0;
  list-style: none;
  counter-reset: phase;
}

li {
  padding: var(--space-2) var(--space-3);
  border-inline-start: 3px solid var(--line);
  counter-increment: phase;
}

li[aria-current] {
  border-color: var(--c-current);
}

b {
  display: block;
}

b::before {
  content: counter(phase) '. ';
}

@container figure (width >= 40rem) {
  .stage {
    display: grid;
    grid-template-columns: 18.5rem minmax(0, 1fr);
    gap: var(--space-6);
  }

  ol {
    display: grid;
  }
}
</style>

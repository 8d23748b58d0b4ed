<script lang="ts">
// Exercise: predict the block reads of seven requests, which the engine then performs.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import {
  type Counts,
  checkCounts,
  countReads,
  countsIn,
  firstWrong,
  QUESTIONS,
  readsOf,
} from './check.ts';
import ReadPathStage from './ReadPathStage.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const player = new Player(countReads);
let typed: Record<string, string> = $state(Object.fromEntries(QUESTIONS.map(({ id }) => [id, ''])));

/** Plays the first request with a wrong count, or else the last request. */
function show(counts: Counts): void {
  const question = firstWrong(counts) ?? QUESTIONS.at(-1);
  if (question === undefined || Object.values(counts).includes(undefined)) return;
  player.replace({ ...scriptOf(countReads), actions: question.actions }, 'the engine');
  const begins = /^client\.(get|scan)$/;
  player.seek(player.entries.findLastIndex(({ event }) => begins.test(event.type)) + 1);
  player.play();
}
</script>

{#snippet solution()}
  <ol>
    {#each QUESTIONS as question (question.id)}
      <li>{question.ask}: {readsOf(question)}</li>
    {/each}
  </ol>
{/snippet}

<Exercise
  id="read-path/count-reads"
  {label}
  title="Count block reads"
  check={checkCounts}
  hints={[
    'A memtable hit, a “no” from a filter and a cached block each cost no reads.',
    'A value or a tombstone ends a lookup. A merge operand doesn’t, because its base value is in an older run.',
    'A scan places a cursor in each level 0 table and in one table per deeper level, unless the run ends before the start key. Each cursor needs one block.',
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <Figure
      scenario={countReads}
      {player}
      question="How many blocks are read from files?"
      stageLabel="Levels"
      stageHeight="24rem"
      actions="none"
    >
      {#snippet stage()}<ReadPathStage {player} open={false} />{/snippet}
    </Figure>
    <form
      oninput={changed}
      onsubmit={(event) => {
        event.preventDefault();
        const counts = countsIn(typed);
        judge(counts);
        show(counts);
      }}
    >
      {#each QUESTIONS as { id, ask }, index (id)}
        <label>
          <span>{index + 1}. {ask}</span>
          <input
            type="text"
            inputmode="numeric"
            maxlength="3"
            autocomplete="off"
            bind:value={typed[id]}
          />
        </label>
      {/each}
      <button class="action" type="submit">Check the counts</button>
    </form>
  {/snippet}
</Exercise>

<style>
form {
  display: grid;
  gap: var(--space-2);
  justify-items: start;
  margin-top: var(--space-4);
}

label {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 4rem;
  gap: var(--space-3);
  align-items: center;
  width: 100%;
  max-width: 36rem;
  font-size: var(--text-ui);
}

input {
  box-sizing: border-box;
  width: 100%;
  height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  font-size: 1rem;
  text-align: end;
  color: var(--ink);
}
</style>

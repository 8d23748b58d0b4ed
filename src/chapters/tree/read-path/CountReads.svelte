<script lang="ts">
// Exercise: predict the block reads of seven requests, which the engine then performs.

import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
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
} from './count-scenario.ts';
import Levels from './Levels.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const player = new Player(countReads);
let typed: Record<string, string> = $state(Object.fromEntries(QUESTIONS.map(({ id }) => [id, ''])));

/** Plays the first request with a wrong count, or else the last request. */
function show(counts: Counts): void {
  const question = firstWrong(counts) ?? QUESTIONS.at(-1);
  if (question === undefined || Object.values(counts).includes(undefined)) return;
  player.actInstead(question.actions);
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
    'A scan places a cursor in each level 0 table and in one table per deeper level. Each cursor needs one block, even in a level 0 table that ends before the start key.',
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <Figure {player} question="How many blocks are read from disk?" stageHeight="22.5rem">
      {#snippet stage()}
        <Levels {player} />
      {/snippet}
    </Figure>
    <form
      class="ui-stack not-content"
      oninput={changed}
      onsubmit={(event) => {
        event.preventDefault();
        const counts = countsIn(typed);
        judge(counts);
        show(counts);
      }}
    >
      {#each QUESTIONS as { id, ask }, index (id)}
        <label class="ui-field">
          <span>{index + 1}. {ask}</span>
          <input
            class="control control-mono"
            size="3"
            inputmode="numeric"
            maxlength="3"
            autocomplete="off"
            bind:value={typed[id]}
          />
        </label>
      {/each}
      <p><button class="action" type="submit">Check the counts</button></p>
    </form>
  {/snippet}
</Exercise>

<style>
label {
  flex-wrap: nowrap;
  justify-content: space-between;
  max-width: 36rem;
  font-size: 1rem;
}
</style>

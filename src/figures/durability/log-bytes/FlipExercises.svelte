<script lang="ts">
// Three exercises on one shared log. The reader edits its bytes to produce a given recovery
// outcome.
import { untrack } from 'svelte';
import type { Check } from '../../../exercise/check.ts';
import Exercise from '../../../exercise/Exercise.svelte';
import type { HistoryResult } from '../../../exercise/history.ts';
import Figure from '../../../player/Figure.svelte';
import { scriptOf } from '../../../player/history.ts';
import { Player } from '../../../player/player.svelte.ts';
import { losesNothing, losesTheLastTwo, raisesTheDead, SOLUTIONS } from './checks.ts';
import LogStage from './LogStage.svelte';
import type { LogBytesState } from './projection.ts';
import { logBytes, SCRIPT } from './scenario.ts';
import type { LogAction, LogEvent } from './world.ts';

type Made = HistoryResult<LogAction, LogBytesState, LogEvent>;

interface Task {
  readonly name: keyof typeof SOLUTIONS;
  readonly id: string;
  readonly title: string;
  readonly task: string;
  readonly check: Check<Made>;
  readonly hints: readonly string[];
  readonly say: string;
}

const TASKS: readonly Task[] = [
  {
    name: 'losesNothing',
    id: 'log-bytes/loses-nothing',
    title: 'Damage that loses nothing',
    task: 'Change one byte so that the default mode refuses to open, and skip-corrupt gives back all five writes.',
    check: losesNothing,
    hints: [
      'Each record is covered by its own checksums. Which bytes of the file are in no record?',
      'skip-corrupt knows where the first record begins even if it can’t read what comes before.',
    ],
    say: 'Any bit of the first 64 bytes will do. The header has a checksum of its own, and no write is in it.',
  },
  {
    name: 'raisesTheDead',
    id: 'log-bytes/raises-the-dead',
    title: 'Raise the dead',
    task: 'Change one byte so that the default mode refuses, and skip-corrupt loses exactly one write and shows a key that had been deleted.',
    check: raisesTheDead,
    hints: [
      'Which write hides eel? Without it, an older one is the newest.',
      'A record after it must still say that it had been durable, or the default mode will take it for a torn tail.',
    ],
    say: 'Damage any byte of record 4. skip-corrupt leaves it out, so the put of eel counts again.',
  },
  {
    name: 'losesTheLastTwo',
    id: 'log-bytes/loses-the-last-two',
    title: 'Lose two durable writes without an error',
    task: 'Leave the file as long as it is, and make the default mode open with exactly the first three writes.',
    check: losesTheLastTwo,
    hints: [
      'Damage in record 4 alone is corruption, because record 5 says that it was durable. So record 5 must be damaged, too.',
      'A frame has a checksum of its own. Even if its payload is damaged, a record still says how much was durable.',
    ],
    say: 'Damage record 4 anywhere, and record 5 in its frame. In its payload is not enough.',
  },
];

/** One label per task. */
let { labels }: { labels: readonly string[] } = $props();

const player = new Player(logBytes);
const exercises: ReturnType<typeof Exercise<Made>>[] = [];

// All three verdicts depend on the log's contents, so any change resets them.
$effect(() => {
  player.run;
  untrack(() => {
    for (const exercise of exercises) exercise.wait();
  });
});

function made(): Made {
  const { history, entries, error } = player.run;
  return { history, entries, state: player.stateAt(player.length), error };
}

function playSolution(name: Task['name']): void {
  const actions = [...SCRIPT, ...SOLUTIONS[name]];
  player.replace({ ...scriptOf(logBytes), actions }, 'solution');
  player.seek(player.length);
}
</script>

<Figure
  scenario={logBytes}
  {player}
  id="log-bytes-exercise"
  question="Your log: make recovery do as you are asked"
  stageLabel="Bytes"
  stageHeight="40rem"
  actions="none"
>
  {#snippet stage()}
    <LogStage {player} start={64} />
  {/snippet}
</Figure>

{#each TASKS as { name, id, title, task, check, hints, say }, index (id)}
  <Exercise {id} label={labels[index] ?? "Exercise"} {title} {check} {hints} bind:this={exercises[index]}>
    <p>{task}</p>
    {#snippet arena(judge)}
      <button class="action" type="button" onclick={() => judge(made())}>Check the log above</button>
    {/snippet}
    {#snippet solution()}
      <p>{say}</p>
      <button class="action" type="button" onclick={() => playSolution(name)}
        >Show it in the log above</button
      >
    {/snippet}
  </Exercise>
{/each}

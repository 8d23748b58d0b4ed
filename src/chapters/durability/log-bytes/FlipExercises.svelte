<script lang="ts">
// Three exercises on one shared log. The reader edits its bytes to produce a given recovery
// outcome.
import { untrack } from 'svelte';
import type { Check } from '../../../kit/exercise/check.ts';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import BytesStage from './BytesStage.svelte';
import { losesNothing, losesTheLastTwo, resurrectsKey, SOLUTIONS } from './checks.ts';
import ModesStage from './ModesStage.svelte';
import type { LogBytesState } from './projection.ts';
import { logBytes, SCRIPT } from './scenario.ts';
import type { LogAction, LogEvent } from './world.ts';

type Submission = HistoryResult<LogAction, LogBytesState, LogEvent>;

interface Task {
  readonly name: keyof typeof SOLUTIONS;
  readonly id: string;
  readonly title: string;
  readonly task: string;
  readonly check: Check<Submission>;
  readonly hints: readonly string[];
  readonly message: string;
}

const TASKS: readonly Task[] = [
  {
    name: 'losesNothing',
    id: 'log-bytes/loses-nothing',
    title: 'Damage that loses nothing',
    task: 'Change one byte so that the default mode refuses to open but skip-corrupt recovers all five writes.',
    check: losesNothing,
    hints: [
      'Every record has its own checksums. Which bytes of the file are not part of any record?',
      'skip-corrupt can find the first record even if the bytes before it are damaged.',
    ],
    message:
      'Flip any bit in the first 64 bytes. The file header has its own checksum and contains no writes.',
  },
  {
    name: 'resurrectsKey',
    id: 'log-bytes/raises-the-dead',
    title: 'Resurrect a deleted key',
    task: 'Change one byte so that the default mode refuses to open but skip-corrupt returns a deleted key.',
    check: resurrectsKey,
    hints: [
      'Which write deletes eel? If that write is lost, the earlier value becomes visible again.',
      'A later record must show that the damaged record was durable, or the default mode will treat it as a torn tail.',
    ],
    message:
      'Damage any byte of record 4. skip-corrupt skips the delete, so the earlier put of eel is visible again.',
  },
  {
    name: 'losesTheLastTwo',
    id: 'log-bytes/loses-the-last-two',
    title: 'Lose two durable writes without an error',
    task: 'Without changing the file’s length, make the default mode open with exactly the first three writes.',
    check: losesTheLastTwo,
    hints: [
      'Damage to record 4 alone is corruption, because record 5 shows that it was durable. You must damage record 5 as well.',
      'The frame has its own checksum, so a record with a damaged payload still shows how much of the log was durable.',
    ],
    message:
      'Damage any byte of record 4 and the frame of record 5. Damaging the payload of record 5 is not enough.',
  },
];

const FIGURE = 'log-bytes-exercise';
/** The last byte of record 1, so that the grid opens on that record. */
const FIRST_SELECTED = 101;

/** One label per task. */
let { label1, label2, label3 }: Record<`label${1 | 2 | 3}`, string> = $props();

const player = new Player({
  ...logBytes,
  prompt: 'Select a byte and change it. The Modes tab shows what each recovery mode then does.',
});
/** The task for which the reader has opened the log as a sheet, which covers the exercise. */
let openTask: string | undefined = $state();
const exercises: ReturnType<typeof Exercise<Submission>>[] = $state([]);

// All three verdicts depend on the log's contents, so any change resets them.
$effect(() => {
  player.run;
  untrack(() => {
    for (const exercise of exercises) exercise.wait();
  });
});

function submission(): Submission {
  const { history, entries, error } = player.run;
  return { history, entries, state: player.stateAt(player.length), error };
}

async function edit(task: string, button: HTMLElement): Promise<void> {
  // The module needs a document, so it cannot be imported during the build.
  const { openSheet } = await import('../../../kit/cue/sheet.ts');
  openSheet(document.querySelector(`[data-figure="${FIGURE}"]`)!, button);
  openTask = task;
  addEventListener('popstate', () => (openTask = undefined), { once: true });
}

function showSolution(name: Task['name']): void {
  const actions = [...SCRIPT, ...SOLUTIONS[name]];
  player.replace({ ...scriptOf(logBytes), actions }, 'solution');
  player.seek(player.length);
}
</script>

<Figure
  {player}
  id={FIGURE}
  question={openTask ?? 'Can you damage this log to get each outcome?'}
  storyPresses={0}
  stageHeight="20rem"
  stageLabel="Bytes"
  tabs={[{ id: 'modes', label: 'Modes', body: modes }]}
  actions="none"
>
  {#snippet stage()}
    <BytesStage {player} start={player.state.changedAt ?? FIRST_SELECTED} hasMenu />
  {/snippet}
</Figure>

{#snippet modes()}<ModesStage {player} />{/snippet}

{#each TASKS as { name, id, title, task, check, hints, message }, index (id)}
  <Exercise
    {id}
    label={[label1, label2, label3][index]!}
    {title}
    {check}
    {hints}
    bind:this={exercises[index]}
  >
    <p>{task}</p>
    {#snippet arena(judge)}
      <button
        class="action edit"
        type="button"
        onclick={(event) => edit(task, event.currentTarget)}
      >
        Edit the log
      </button>
      <button class="action" type="button" onclick={() => judge(submission())}>
        Check the log
      </button>
    {/snippet}
    {#snippet solution()}
      <p>{message}</p>
      <button class="action" type="button" onclick={() => showSolution(name)}>
        Show it in the log
      </button>
    {/snippet}
  </Exercise>
{/each}

<style>
/* In such a window, the log is in the margin (src/kit/cue/margin.ts). */
@media (width >= 72rem) and (height >= 32rem) {
  .edit {
    display: none;
  }
}
</style>

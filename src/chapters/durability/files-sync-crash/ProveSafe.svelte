<script lang="ts">
// Exercise: write a history that loses no acknowledged write. The page tests the reader's history
// at every crash point.
import { onDestroy, type Snippet, untrack } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Promises from '../acknowledged-writes/Promise.svelte';
import { type Proof, prove } from '../acknowledged-writes/prove.ts';
import { promiseAtStart } from '../acknowledged-writes/scenario.ts';
import { losesNothing, PROOF_ORDERS_MIN, SAFE } from './checks.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const SEEDS = 50;
/** The time for which the test may block the main thread before it yields for rendering. */
const SLICE_MS = 12;

const player = new Player(promiseAtStart);
let proof: Proof | undefined = $state.raw();
let running = $state(false);
let exercise: ReturnType<typeof Exercise<Proof>>;

onDestroy(stop);

// Discard the results and the verdict when the history changes.
$effect(() => {
  player.run;
  untrack(() => {
    stop();
    proof = undefined;
    exercise.wait();
  });
});

function stop(): void {
  running = false;
}

/** Runs the test in time slices until it is stopped or finishes, and judges a finished test. */
async function tryAll(): Promise<void> {
  const { run } = player;
  const runs = prove(run.history, SEEDS);
  const first = runs.next();
  if (first.value.orders < PROOF_ORDERS_MIN) return exercise.judge(first.value);
  exercise.wait('Cutting the power after every event.');
  running = true;
  while (running && player.run === run) {
    const untilMs = performance.now() + SLICE_MS;
    let step = runs.next();
    while (!step.done && performance.now() < untilMs) step = runs.next();
    proof = step.value;
    if (step.done) {
      running = false;
      exercise.judge(step.value);
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
}

function showLoss(): void {
  if (!proof?.loss) return;
  player.replace(proof.loss.history, 'the loss');
  player.play();
}

function playSolution(): void {
  player.replace({ ...scriptOf(promiseAtStart), actions: SAFE }, 'solution');
  player.play();
}

const count = (value: number) => value.toLocaleString('en-US');
</script>

{#snippet explained()}
  <p>Write three orders with sync full on an honest disk.</p>
  <button class="action" type="button" onclick={playSolution}>Play it in the figure</button>
{/snippet}

<Exercise
  id="files-sync-crash/prove-safe"
  {label}
  title="Survive a power cut at any point"
  check={losesNothing}
  hints={[
    'A “written” response doesn’t guarantee that the order survives. Which sync mode waits until it is durable?',
    'Use sync full for all three orders. Otherwise, a power cut between an acknowledgment and the next sync can lose an order.',
  ]}
  solution={explained}
  bind:this={exercise}
  {children}
>
  {#snippet arena()}
    <Promises
      {player}
      id="prove-safe"
      question="Can you write three orders that survive any power cut?"
    />
    <div class="proof">
      <p class="buttons">
        {#if running}
          <button class="action" type="button" onclick={stop}>Stop</button>
        {:else}
          <button class="action" type="button" onclick={tryAll}>
            Run the crash test, {SEEDS} seeds
          </button>
        {/if}
        {#if !running && proof?.loss}
          <button class="action" type="button" onclick={showLoss}>Show the first loss</button>
        {/if}
      </p>
      <progress value={proof?.runs ?? 0} max={proof?.runsInAll ?? 1} aria-label="Runs completed"
      ></progress>
      <dl>
        <div>
          <dt>runs</dt>
          <dd>
            {count(proof?.runs ?? 0)}{running && proof ? ` of ${count(proof.runsInAll)}` : ''}
          </dd>
        </div>
        <div>
          <dt>crash points</dt>
          <dd>{count(proof?.cuts ?? 0)}</dd>
        </div>
        <div>
          <dt>acknowledged</dt>
          <dd>{count(proof?.acknowledged ?? 0)}</dd>
        </div>
        <div data-lost={proof?.lost ? '' : undefined}>
          <dt>of these, lost</dt>
          <dd>{count(proof?.lost ?? 0)}</dd>
        </div>
        <div>
          <dt>not acknowledged</dt>
          <dd>{count(proof?.untold ?? 0)}</dd>
        </div>
        <div>
          <dt>of these, kept</dt>
          <dd>{count(proof?.untoldKept ?? 0)}</dd>
        </div>
      </dl>
    </div>
  {/snippet}
</Exercise>

<style>
.proof {
  font-family: var(--font-ui);
  font-size: var(--text-ui);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin: 0 0 var(--space-3);
}

progress {
  display: block;
  width: 100%;
  height: 6px;
  appearance: none;
  background: var(--band);
  border: 0;
}

progress::-webkit-progress-bar {
  background: var(--band);
}

progress::-webkit-progress-value {
  background: var(--ink);
}

progress::-moz-progress-bar {
  background: var(--ink);
}

dl {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-3) var(--space-4);
  margin: var(--space-3) 0 0;
}

dl div {
  padding-inline-start: var(--space-2);
  border-inline-start: 3px solid var(--line);
}

dt {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  font-weight: 600;
}

[data-lost] {
  border-color: var(--c-corrupt) !important;
}

[data-lost] dd {
  color: var(--c-corrupt);
}
</style>

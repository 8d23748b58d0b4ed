<script lang="ts">
// Exercise: write a history that loses no acknowledged write. The page tests the reader's history
// at every crash point.
import { onDestroy, type Snippet, untrack } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import { grouped } from '../../../kit/text/format.ts';
import { losesNothing, noOrders, PROOF_ORDERS_MIN, SAFE } from './checks.ts';
import OrdersFigure from './OrdersFigure.svelte';
import { type Proof, prove } from './prove.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const SEEDS = 50;
/** The time for which the test may block the main thread before it yields for rendering. */
const SLICE_MS = 12;
const TOTALS = [
  ['runs', 'runs'],
  ['cuts', 'crash points'],
  ['acknowledged', 'acknowledged'],
  ['lost', 'acknowledged and lost'],
  ['unacknowledged', 'not acknowledged'],
  ['unacknowledgedKept', 'not acknowledged, but kept'],
] as const;

const player = new Player(noOrders);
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
  player.replace({ ...scriptOf(noOrders), actions: SAFE }, 'solution');
  player.play();
}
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
    'An acknowledgment alone doesn’t guarantee that the order survives. Which sync mode waits until it is durable?',
    'Use sync full for all three orders. Otherwise, a power cut between an acknowledgment and the next sync can lose an order.',
  ]}
  solution={explained}
  bind:this={exercise}
  {children}
>
  {#snippet arena()}
    <OrdersFigure {player} id="prove-safe" question="{label}: Does every order survive?" />
    <div class="ui-stack ui-text not-content">
      <p class="ui-row">
        <button class="action" type="button" onclick={running ? stop : tryAll}>
          {running ? 'Stop' : 'Run the crash test'}
        </button>
        {#if !running && proof?.loss}
          <button class="action" type="button" onclick={showLoss}>Show the first loss</button>
        {/if}
      </p>
      <progress value={proof?.runs ?? 0} max={proof?.runsInAll ?? 1} aria-label="Runs completed"
      ></progress>
      <dl class="sums">
        {#each TOTALS as [name, text] (name)}
          <div>
            <dt>{text}</dt>
            <dd class={{ 'ui-bad': name === 'lost' && proof?.lost }}>
              {grouped(proof?.[name] ?? 0)}
            </dd>
          </div>
        {/each}
      </dl>
    </div>
  {/snippet}
</Exercise>

<style>
.ui-row {
  padding-block-start: var(--space-3);
}

progress {
  width: 100%;
  accent-color: var(--ink);
}
</style>

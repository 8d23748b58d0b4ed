<script lang="ts">
// A figure that searches message orders for two leaders in one term. The search runs in a worker,
// and the figure shows its progress and result.

import { onMount } from 'svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { WorkerClient, type WorkerError } from '../../../kit/play/worker-client.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import ShareWithoutRun from '../../../kit/ui/ShareWithoutRun.svelte';
import { STEPS, type StepName } from './founders.ts';
import { DEPTH_MAX, type HuntReport } from './hunt.ts';
import type { Calls } from './hunt-worker.ts';
import { moveLabel, moveName } from './moves.ts';
import { historyOf, naive } from './scenario.ts';

const names = Object.keys(STEPS) as StepName[];
const uid = $props.id();

let step: StepName = $state('at once');
let phase: 'ready' | 'running' | 'cancelled' | 'over' | 'failed' = $state('ready');
let report: HuntReport | undefined = $state.raw();
let ready = $state(false);
const worker = new WorkerClient<Calls, HuntReport>(
  () => new Worker(new URL('./hunt-worker.ts', import.meta.url), { type: 'module' }),
  onReport,
);

onMount(() => {
  ready = true;
  return () => worker.stop();
});

function search(): void {
  report = undefined;
  phase = 'running';
  worker.stop();
  worker.call('search', { step }).then(onReport, onError);
}

function onError({ kind }: WorkerError): void {
  if (kind === 'stopped') return;
  worker.stop();
  phase = 'failed';
}

function onReport(latest: HuntReport): void {
  report = latest;
  if (latest.verdict === 'under way') return;
  worker.stop();
  phase = 'over';
}

function cancel(): void {
  worker.stop();
  phase = 'cancelled';
}

function choose(name: StepName): void {
  worker.stop();
  step = name;
  report = undefined;
  phase = 'ready';
}

const status = $derived.by(() => {
  if (phase === 'failed') return 'The worker could not be started.';
  if (!report) return phase === 'running' ? 'Searching…' : 'The search has not been run yet.';
  const { states, tried, depth } = report.progress;
  const messages = Math.min(depth + 1, DEPTH_MAX);
  const far = `Tried ${tried} deliveries and reached ${states} distinct states, up to ${messages} messages deep.`;
  if (phase === 'cancelled') return `Canceled. ${far}`;
  if (report.verdict === 'found') return `Found two leaders in one term. ${far}`;
  if (report.verdict === 'all tried')
    return `No order of the first ${DEPTH_MAX} messages elects two leaders. ${far}`;
  return far;
});

function show(): void {
  const { moves } = report ?? {};
  if (moves) showRun(naive.id, { ...scriptOf(naive), actions: historyOf(moves) });
}
</script>

<section
  class="figure not-content"
  data-hunt
  data-state={ready ? 'ready' : 'loading'}
  data-phase={phase}
  aria-labelledby="{uid}-question"
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">Does any message order elect two leaders?</p>
  </header>
  <div class="figure-stage ui-stack">
    <SelectField
      label="Change"
      options={names}
      value={step}
      textOf={(name) => STEPS[name].name}
      onchoose={choose}
    />
    {#if report?.moves}
      <ol>
        {#each report.moves as move, i (i)}<li>{moveLabel(moveName(move))}</li>{/each}
      </ol>
    {/if}
  </div>
  <div class="figure-actions">
    {#if phase === 'running'}
      <button class="action" type="button" onclick={cancel}>Cancel</button>
    {:else}
      <button class="action" type="button" data-primary onclick={search}>Search</button>
    {/if}
    {#if report?.moves}
      <button class="action" type="button" onclick={show}>Show it in the figure</button>
    {/if}
    <p class="ui-note" role="status">{status}</p>
  </div>
  <ShareWithoutRun name="two-leaders" />
</section>

<style>
.figure-stage {
  min-height: 5rem;
}

ol {
  padding-inline-start: 1.6rem;
  list-style: decimal;
}
</style>

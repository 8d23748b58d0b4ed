<script lang="ts">
// Runs the benchmark in the reader's browser. The benchmark code is loaded only when the reader
// presses the button.
import { onMount } from 'svelte';
import type { Row } from './run.ts';

interface Props {
  /** FerrisDB's speedup over IndexedDB in the recorded run, by workload. */
  recorded: Readonly<Record<string, number>>;
}

const { recorded }: Props = $props();

let ready = $state(false);
let stop: AbortController | undefined = $state.raw();
let done = $state(0);
let steps = $state(1);
let currentStep = $state('');
let rows: readonly Row[] = $state.raw([]);
let status = $state('');

onMount(() => {
  ready = true;
  return () => stop?.abort();
});

async function start(): Promise<void> {
  const running = new AbortController();
  stop = running;
  rows = [];
  done = 0;
  status = '';
  try {
    const { RECORDS, ROUNDS, run, STEPS } = await import('./run.ts');
    steps = STEPS;
    rows = await run(({ workload, peer, round }) => {
      currentStep = `${workload}, ${peer}, round ${round + 1} of ${ROUNDS}`;
      done++;
    }, running.signal);
    status = `Done: ${RECORDS.toLocaleString('en')} records, the median of ${ROUNDS} rounds. Every result was verified.`;
  } catch (error) {
    status = running.signal.aborted ? 'Stopped. The test data has been deleted.' : String(error);
  } finally {
    stop = undefined;
  }
}

const cancel = () => stop?.abort();

const perSecond = (rate: number) => Math.round(rate).toLocaleString('en');
const times = (ratio: number | undefined) =>
  ratio === undefined ? '' : `${ratio.toFixed(ratio < 10 ? 2 : 1)}×`;
</script>

<section
  class="run not-content"
  aria-label="Benchmark in this browser"
  data-try-run
  data-state={ready ? 'ready' : 'loading'}
>
  <div class="head">
    {#if stop}
      <button class="action" onclick={cancel}>Stop</button>
      <label class="progress">
        <progress max={steps} value={done}></progress>
        <span>{currentStep || 'loading'}</span>
      </label>
    {:else}
      <button class="action" onclick={start}>Run it here</button>
      <p class="quiet">Runs in this tab for up to 30 seconds, and then deletes its data.</p>
    {/if}
  </div>
  <p class="status" role="status">{status}</p>
  {#if rows.length > 0}
    <table>
      <caption>Operations per second in this browser</caption>
      <thead>
        <tr>
          <th scope="col">workload</th>
          <th scope="col">FerrisDB</th>
          <th scope="col">IndexedDB</th>
          <th scope="col">speedup</th>
          <th scope="col">recorded speedup</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as { name, ours, theirs, ratio } (name)}
          <tr>
            <th scope="row">{name}</th>
            <td>{perSecond(ours)}</td>
            <td>{perSecond(theirs)}</td>
            <td><b>{times(ratio)}</b></td>
            <td>{times(recorded[name])}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
.run {
  max-width: var(--figure-full);
  min-height: 9rem;
  margin-block: var(--space-8);
  padding: var(--space-4);
  background: var(--surface);
  border-block: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  line-height: 1.35;
}

.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2) var(--space-4);
}

p {
  margin: 0;
}

.quiet {
  color: var(--ink-soft);
}

.progress {
  display: grid;
  flex: 1 1 12rem;
  font-size: var(--text-label);
}

progress {
  width: 100%;
  height: 0.75rem;
  border: 1.5px solid var(--ink);
  border-radius: 0;
  background: var(--surface);
  appearance: none;
}

progress::-webkit-progress-bar {
  background: var(--surface);
}

progress::-webkit-progress-value {
  background: var(--ink);
}

progress::-moz-progress-bar {
  background: var(--ink);
}

.status {
  min-height: 1.35em;
  margin-top: var(--space-2);
  overflow-wrap: anywhere;
}

table {
  width: 100%;
  margin-top: var(--space-4);
  border-collapse: collapse;
}

caption {
  font-size: var(--text-label);
  color: var(--ink-soft);
  text-align: start;
}

:is(th, td) {
  padding: var(--space-2) var(--space-2) var(--space-2) 0;
  border-top: 1px solid var(--line);
  font-variant-numeric: tabular-nums;
  text-align: end;
  vertical-align: bottom;
}

th:first-child {
  text-align: start;
}

thead th {
  border: 0;
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

tbody th {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
  overflow-wrap: anywhere;
}

tbody td {
  font-family: var(--font-mono);
  font-size: var(--text-label);
}
</style>

<script lang="ts">
// Runs the benchmark in the reader's browser. The benchmark code is loaded only when the reader
// presses the button.

import { onMount } from 'svelte';
import { grouped } from '../../kit/text/format.ts';
import Panel from '../../kit/ui/Panel.svelte';
import type { PageBenchmarkRow } from './results.ts';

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
let rows: readonly PageBenchmarkRow[] = $state.raw([]);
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
    const { RECORDS, ROUNDS, run, STEPS } = await import('virtual:page-benchmark');
    steps = STEPS;
    rows = await run(({ workload, peer, round }) => {
      currentStep = `${workload}, ${peer}, round ${round + 1} of ${ROUNDS}`;
      done++;
    }, running.signal);
    status = `Done: ${grouped(RECORDS)} records, the median of ${ROUNDS} rounds. Every result was verified.`;
  } catch (error) {
    status = running.signal.aborted ? 'Stopped. The test data has been deleted.' : String(error);
  } finally {
    stop = undefined;
  }
}

const cancel = () => stop?.abort();

const perSecond = (rate: number) => grouped(Math.round(rate));
const times = (ratio: number | undefined) =>
  ratio === undefined ? '' : `${ratio.toFixed(ratio < 10 ? 2 : 1)}×`;
</script>

<Panel aria-label="Benchmark in this browser" data-try-run data-state={ready ? 'ready' : 'loading'}>
  <div class="ui-row">
    {#if stop}
      <button class="action" onclick={cancel}>Stop</button>
      <label class="progress ui-note">
        <progress max={steps} value={done}></progress>
        <span>{currentStep || 'loading'}</span>
      </label>
    {:else}
      <button class="action" onclick={start}>Run it here</button>
      <p class="ui-note">Runs in this tab for up to a minute, and then deletes its data.</p>
    {/if}
  </div>
  <p class="status" role="status">{status}</p>
  {#if rows.length > 0}
    <table class="ui-table">
      <caption>Operations per second in this browser</caption>
      <thead>
        <tr>
          <th scope="col">workload</th>
          {#each ['FerrisDB', 'IndexedDB', 'speedup', 'recorded speedup'] as name (name)}
            <th scope="col" class="end">{name}</th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { name, ours, theirs, ratio } (name)}
          <tr>
            <th scope="row">{name}</th>
            <td class="number">{perSecond(ours)}</td>
            <td class="number">{perSecond(theirs)}</td>
            <td class="number"><b>{times(ratio)}</b></td>
            <td class="number">{times(recorded[name])}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</Panel>

<style>
.progress {
  display: grid;
  flex: 1 1 12rem;
}

progress {
  width: 100%;
  accent-color: var(--ink);
}

.status,
tbody th {
  min-height: 1lh;
  overflow-wrap: anywhere;
}

.end {
  text-align: end;
}
</style>

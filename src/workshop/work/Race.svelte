<script lang="ts">
// Benchmarks the reader's store against the engine, with the same calls and storage backend.

import { onMount } from 'svelte';
import type { WorkerError } from '../../kit/page/worker-client.ts';
import { cssPercent, grouped } from '../../kit/text/format.ts';
import Panel from '../../kit/ui/Panel.svelte';
import RunButton from '../../tools/runner/RunButton.svelte';
import { ownProgram, programWorker } from './own-program.ts';
import type { Measured, Workload } from './race.ts';

const WORKLOADS: Readonly<Record<Workload, string>> = {
  put: 'synced, one at a time',
  get: 'of one key',
  scan: 'of 100 entries',
  open: 'and the first get',
};
const NAMES = { yours: 'yours', engine: 'the engine' };

let ready = $state(false);
let running = $state(false);
let on: 'memory' | 'opfs' = $state('memory');
let status = $state('No results yet.');
let measured: readonly Measured[] = $state.raw([]);
const worker = programWorker((one) => (measured = [...measured, one]));

onMount(() => {
  ready = true;
  return () => worker.stop();
});

async function start(): Promise<void> {
  running = true;
  measured = [];
  status = 'Loading your store.';
  try {
    const { text, from } = await ownProgram();
    if (!running) return;
    status = `Measuring ${from}, and then the engine. This takes up to 12 seconds.`;
    await worker.call('raceBoth', { text, on });
    end(`Finished measuring ${from} and the engine.`);
  } catch (error) {
    const { kind, message } = error as WorkerError;
    if (message.includes('OPFS is not available'))
      end('This browser allows no files on the disk. Keep the files in memory instead.');
    else if (kind !== 'stopped') end(`The run failed: ${message}`);
  }
}

function end(what: string): void {
  worker.stop();
  running = false;
  status = what;
}

/** Formats a result as a rate (`12,300 ops/s`), or as a duration if the operation is slow. */
function shown({ perSecond }: Measured): string {
  if (perSecond < 10) return `${(1000 / perSecond).toFixed(0)} ms each`;
  return `${grouped(Number(perSecond.toPrecision(3)))} ops/s`;
}
</script>

<Panel
  question="How fast is your store?"
  aria-label="Your store compared with the engine"
  data-race={ready ? 'ready' : 'loading'}
>
  <div class="ui-row">
    <RunButton label="Start" {running} onrun={start} onstop={() => end('Stopped.')} />
    <label class="ui-field">
      Files
      <select class="control" bind:value={on} disabled={running}>
        <option value="memory">in memory</option>
        <option value="opfs">on this device’s disk</option>
      </select>
    </label>
  </div>
  <dl class="ui-columns">
    {#each Object.entries(WORKLOADS) as [workload, description] (workload)}
      {const results = $derived(measured.filter((one) => one.workload === workload))}
      {const max = $derived(Math.max(...results.map(({ perSecond }) => perSecond)))}
      <div>
        <dt class="ui-note"><b class="ui-mono">{workload}</b> {description}</dt>
        {#each Object.entries(NAMES) as [contender, name] (contender)}
          {const one = $derived(results.find((each) => each.contender === contender))}
          <dd data-contender={contender}>
            {name}
            <i style:width={one ? cssPercent(one.perSecond, max) : 0}></i>
            <span class="ui-mono">{one ? shown(one) : '–'}</span>
          </dd>
        {/each}
      </div>
    {/each}
  </dl>
  <p role="status">{status}</p>
</Panel>

<style>
dl {
  --column: 22rem;
}

dd {
  display: grid;
  grid-template-columns: 4.5rem 1fr 8.75rem;
  gap: var(--space-2);
  align-items: center;
}

i {
  height: 0.7rem;
  background: var(--ink-soft);
}

[data-contender='yours'] i {
  background: var(--c-current);
}

span {
  text-align: end;
}
</style>

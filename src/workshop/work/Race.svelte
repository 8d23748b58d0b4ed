<script lang="ts">
// Benchmarks the reader's store against the engine, with the same calls and storage backend.
import { onMount } from 'svelte';
import type { WorkerError } from '../../kit/play/worker-client.ts';
import RunButton from '../../kit/runner/RunButton.svelte';
import { ownProgram, programWorker } from './own-program.ts';
import type { Measured, Work } from './race.ts';

const WORKS: readonly { readonly work: Work; readonly label: string; readonly does: string }[] = [
  { work: 'put', label: 'put', does: 'synced, one at a time' },
  { work: 'get', label: 'get', does: 'of one key' },
  { work: 'scan', label: 'scan', does: 'of 100 entries' },
  { work: 'open', label: 'open', does: 'and the first get' },
];
const WHO = [
  { who: 'yours', label: 'yours' },
  { who: 'engine', label: 'the engine' },
] as const;

let ready = $state(false);
let running = $state(false);
let on: 'memory' | 'opfs' = $state('memory');
let status = $state('No results yet.');
let measured: readonly Measured[] = $state.raw([]);
const worker = programWorker((one) => (measured = [...measured, one]));

const most = $derived(
  new Map(WORKS.map(({ work }) => [work, Math.max(...of(work).map((one) => one.perSecond))])),
);

onMount(() => {
  ready = true;
  return () => worker.stop();
});

function of(work: Work): readonly Measured[] {
  return measured.filter((one) => one.work === work);
}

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
    if ((error as WorkerError).kind !== 'stopped')
      end(`The run failed: ${(error as Error).message}`);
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
  const digits = Number(perSecond.toPrecision(3));
  return `${digits.toLocaleString('en-US')} ops/s`;
}
</script>

<section
  class="race not-content"
  aria-label="Your store compared with the engine"
  data-race={ready ? 'ready' : 'loading'}
>
  <p class="question">How fast is your store?</p>
  <div class="bar">
    <RunButton label="Start" {running} onrun={start} onstop={() => end('Stopped.')} />
    <label>
      Files
      <select bind:value={on} disabled={running}>
        <option value="memory">in memory</option>
        <option value="opfs">on this device’s disk</option>
      </select>
    </label>
  </div>
  <table>
    <thead><tr><th scope="col">operation</th><th scope="col">throughput</th></tr></thead>
    <tbody>
      {#each WORKS as { work, label, does } (work)}
        <tr>
          <th scope="row"><b>{label}</b> {does}</th>
          <td>
            {#each WHO as { who, label: name } (who)}
              {@const one = of(work).find((each) => each.who === who)}
              <div class="one" data-who={who}>
                <span class="name">{name}</span>
                <span class="track">
                  <span
                    class="fill"
                    style:inline-size="{one ? (one.perSecond / (most.get(work) ?? 1)) * 100 : 0}%"
                  ></span>
                </span>
                <span class="number">{one ? shown(one) : '–'}</span>
              </div>
            {/each}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="status" role="status">{status}</p>
</section>

<style>
.race {
  margin-block: var(--space-6);
  padding: var(--space-3) var(--space-4);
  background: var(--surface);
  border: 1px solid var(--line);
  border-block-start: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  line-height: 1.4;
}

.question {
  margin: 0 0 var(--space-2);
  font-family: var(--font-prose);
  font-size: var(--text-question);
  font-weight: 600;
}

.bar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2) var(--space-4);
}

select {
  height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font: inherit;
  color: var(--ink);
}

table {
  inline-size: 100%;
  margin-block: var(--space-3);
  border-collapse: collapse;
}

thead {
  position: absolute;
  clip-path: inset(50%);
}

tr {
  border-block-start: 1px solid var(--line);
}

th,
td {
  padding-block: var(--space-2);
  text-align: start;
  vertical-align: top;
  font-weight: 400;
}

th {
  inline-size: 11rem;
  color: var(--ink-soft);
}

th b {
  display: block;
  color: var(--ink);
  font-family: var(--font-mono);
}

.one {
  display: grid;
  grid-template-columns: 5.5rem 1fr 9rem;
  gap: var(--space-2);
  align-items: center;
}

.track {
  block-size: 0.7rem;
  border-inline-start: 1px solid var(--line-strong);
}

.fill {
  display: block;
  block-size: 100%;
  background: var(--ink-soft);
}

[data-who='yours'] .fill {
  background: var(--accent);
}

.number {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-align: end;
  white-space: nowrap;
}

.status {
  min-block-size: 1.4em;
  margin: 0;
}

@media (max-width: 40rem) {
  th,
  td {
    display: block;
    inline-size: auto;
    padding-block: var(--space-1);
  }

  th b {
    display: inline;
  }

  .one {
    grid-template-columns: 4.5rem 1fr 8.75rem;
  }
}
</style>

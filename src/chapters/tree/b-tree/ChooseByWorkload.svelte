<script lang="ts">
// Exercise: choose a structure and a size for each of three workloads, which the engine then runs.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { grouped } from '../../../kit/text/format.ts';
import {
  CHOICES,
  type ChoiceName,
  JOBS,
  type JobResult,
  meetsAll,
  resultOf,
  SOLUTION,
} from './choose.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const uid = $props.id();
let choices: Record<string, ChoiceName | ''> = $state(
  Object.fromEntries(JOBS.map(({ id }) => [id, ''])),
);
let results: readonly JobResult[] = $state.raw([]);

const textOf = (choice: ChoiceName) =>
  choice.startsWith('lsm')
    ? `LSM tree, ${choice.slice(4)} B memtable`
    : `B-tree, ${choice.slice(6)} B pages`;
const usage = (bytes: number | undefined, bytesMax: number) =>
  `${bytes === undefined ? '–' : grouped(bytes)} of ${grouped(bytesMax)} B`;
const resultFor = (id: string) => results.find(({ job }) => job.id === id);

function runJobs(): readonly JobResult[] {
  results = JOBS.flatMap((job) => {
    const choice = choices[job.id];
    return choice ? [resultOf(job, choice)] : [];
  });
  return results;
}

function forget(id: string): void {
  results = results.filter(({ job }) => job.id !== id);
}

function solve(): void {
  for (const { id } of JOBS) choices[id] = SOLUTION[id] ?? '';
  results = [];
}
</script>

<Exercise
  id="b-tree/choose-by-workload"
  {label}
  title="Choose by workload"
  check={meetsAll}
  hints={[
    'Sensors: random keys land in different leaves, so a B-tree writes a whole page for almost every key. Which memtable size makes the LSM tree rewrite the least?',
    'Catalog: almost every operation is a point lookup. Smaller pages read fewer unneeded bytes, but the tree then needs more branches.',
    'Reports: both limits are tight. The memtable and the block cache share one memory budget, so a larger memtable means a smaller cache.',
  ]}
  {children}
>
  {#snippet arena(judge: (made: readonly JobResult[]) => void, changed: () => void)}
    <div class="jobs ui-columns not-content">
      {#each JOBS as job (job.id)}
        {const result = $derived(resultFor(job.id))}
        <fieldset
          class="ui-stack"
          data-job={job.id}
          data-fits={result ? String(result.fits) : undefined}
        >
          <legend><b>{job.title}</b></legend>
          <p>{job.what}</p>
          <label class="ui-note" for="{uid}-{job.id}">Structure</label>
          <select
            class="control"
            id="{uid}-{job.id}"
            bind:value={choices[job.id]}
            onchange={() => {
              forget(job.id);
              changed();
            }}
          >
            <option value="">choose</option>
            {#each CHOICES as choice (choice)}<option value={choice}>
                {textOf(choice)}
              </option>{/each}
          </select>
          <dl>
            <div class={['ui-spread', { over: result && result.writtenBytes > job.writtenMax }]}>
              <dt>written</dt>
              <dd class="ui-mono">{usage(result?.writtenBytes, job.writtenMax)}</dd>
            </div>
            <div class={['ui-spread', { over: result && result.readBytes > job.readMax }]}>
              <dt>read</dt>
              <dd class="ui-mono">{usage(result?.readBytes, job.readMax)}</dd>
            </div>
          </dl>
        </fieldset>
      {/each}
    </div>
    <button class="action" type="button" onclick={() => judge(runJobs())}>Run the workloads</button>
  {/snippet}
  {#snippet solution()}
    <p>
      Sensors: use the LSM tree with the largest memtable. Most keys are never read, so the small
      cache costs little. Catalog: use the B-tree with 512-byte pages, whose branches and hot leaves
      fit in memory. Reports: use the LSM tree with the medium memtable. The largest leaves too
      little for the block cache, and the smallest causes too many compactions.
    </p>
    <button class="action" type="button" onclick={solve}>Use these choices</button>
  {/snippet}
</Exercise>

<style>
.jobs {
  --column: 15rem;
  margin-block-end: var(--space-4);
  font: var(--text-label) / 1.4 var(--font-ui);
}

fieldset {
  padding: var(--space-3);
  border: 1px solid var(--line-strong);
}

.over dd {
  color: var(--wrong);
  text-decoration: underline;
  text-decoration-style: wavy;
}

[data-fits='true'] {
  border-color: var(--right);
  border-width: 2px;
}
</style>

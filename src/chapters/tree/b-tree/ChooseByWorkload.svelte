<script lang="ts">
// Exercise: choose a structure and a size for each of three workloads, which the engine then runs.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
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
const resultFor = (id: string) => results.find(({ job }) => job.id === id);

function doThem(): readonly JobResult[] {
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
    <div class="jobs">
      {#each JOBS as job (job.id)}
        {@const result = resultFor(job.id)}
        <fieldset data-job={job.id} data-fits={result ? String(result.fits) : undefined}>
          <legend>{job.title}</legend>
          <p>{job.what}</p>
          <label for="{uid}-{job.id}">Structure</label>
          <select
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
            <div data-over={result && result.writtenBytes > job.writtenMax ? '' : undefined}>
              <dt>written</dt>
              <dd>{result?.writtenBytes ?? '–'} of {job.writtenMax} B</dd>
            </div>
            <div data-over={result && result.readBytes > job.readMax ? '' : undefined}>
              <dt>read</dt>
              <dd>{result?.readBytes ?? '–'} of {job.readMax} B</dd>
            </div>
          </dl>
        </fieldset>
      {/each}
    </div>
    <button class="action" type="button" onclick={() => judge(doThem())}>Run the workloads</button>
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
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr));
  gap: var(--space-4);
  margin-block-end: var(--space-4);
}

fieldset {
  font-family: var(--font-ui);
  display: grid;
  gap: var(--space-2);
  align-content: start;
  min-width: 0;
  margin: 0;
  padding: var(--space-3);
  border: 1px solid var(--line-strong);
}

legend {
  padding-inline: var(--space-2);
  font-weight: 600;
}

p {
  margin: 0;
  font-size: var(--text-label);
}

label {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

select {
  width: 100%;
  font-family: var(--font-ui);
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--ground);
  border: var(--stroke) solid var(--line-strong);
  font-size: var(--text-label);
  color: var(--ink);
}

dl {
  display: grid;
  gap: var(--space-1);
  margin: 0;
  font-size: var(--text-label);
}

dl div {
  display: flex;
  gap: var(--space-2);
  justify-content: space-between;
}

dd {
  margin: 0;
  font-family: var(--font-mono);
}

[data-over] dd {
  font-weight: 600;
  color: var(--wrong);
  text-decoration: underline;
  text-decoration-style: wavy;
}

[data-fits='true'] {
  border-color: var(--right);
  border-width: 2px;
}
</style>

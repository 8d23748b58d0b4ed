<script lang="ts">
// Exercise: choose a structure and a size for each of three workloads, which the engine then runs.
import type { Snippet } from 'svelte';
import Exercise from '../../../exercise/Exercise.svelte';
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
    ? `log-structured, memtable ${choice.slice(4)} B`
    : `B-tree, pages of ${choice.slice(6)} B`;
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
    'Sensors: a B-tree writes a whole page for each key that lands in it, and keys in no order land everywhere. Which size makes the log-structured tree rewrite less?',
    'Catalog: nearly all are reads of one key. Small pages waste fewer bytes on neighbors, but the smaller they are, the more of them there are above the leaves.',
    'Reports has two tight bounds. The memory is one budget: what the memtable takes, the block cache doesn’t have.',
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
          <label for="{uid}-{job.id}">Done by</label>
          <select
            id="{uid}-{job.id}"
            bind:value={choices[job.id]}
            onchange={() => {
              forget(job.id);
              changed();
            }}
          >
            <option value="">choose</option>
            {#each CHOICES as choice (choice)}<option value={choice}>{textOf(choice)}</option>{/each}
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
    <button class="action" type="button" onclick={() => judge(doThem())}>Do the jobs</button>
  {/snippet}
  {#snippet solution()}
    <p>
      Sensors: log-structured with the largest memtable; most keys are never read, so the cache is no
      loss. Catalog: the B-tree with pages of 512 bytes, whose upper levels and hot leaves fit into
      memory. Reports: log-structured with the middle memtable; the largest would leave too little for
      blocks, the smallest would merge too often.
    </p>
    <button class="action" type="button" onclick={solve}>Choose these</button>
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

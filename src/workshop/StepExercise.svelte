<script lang="ts">
// The exercise for one step of either workshop.
//
// The editor starts with the reader's draft for this step. Without a draft, it uses their newest
// code that passed the previous step, or else the previous step's solution.
import { onMount } from 'svelte';
import CodeExercise from '../runner/CodeExercise.svelte';
import { codeVerdict } from '../runner/code-verdict.ts';
import type { CodeReport } from '../runner/harness.ts';
import CodeTools from './CodeTools.svelte';
import { type Outcome, passedOf, type Version, Versions } from './versions.ts';
import type { StepProps, Workshop } from './workshop.ts';

let { workshop, number, hints = [], children }: StepProps & { workshop: Workshop } = $props();

// svelte-ignore state_referenced_locally (a step belongs to one workshop)
const { name, idPrefix, subject, steps, solutionOf, worker, ...options } = workshop;
const before = $derived(number - 1);
const versionStore = new Versions(name);
let versions: readonly Version[] = $state.raw([]);
let kept = $state(true);
/** The reader's code that passed the previous step. */
const own = $derived(passedOf(versions, before));
const solutionBefore = $derived(solutionOf(before));
const beginnings = $derived([
  ...(own === undefined ? [] : [{ label: `My code from step ${before}`, code: own }]),
  {
    label: before === 0 ? 'Reset code' : `Solution to step ${before}`,
    code: solutionBefore,
  },
]);

onMount(refresh);

/** Reloads the versions, because another tab may have added some. */
async function refresh(): Promise<void> {
  versions = await versionStore.all();
  kept = versionStore.kept;
}

async function keep(code: string, outcome: Outcome): Promise<void> {
  await versionStore.add({ step: number, code, outcome, atMs: Date.now() });
  await refresh();
}

function onreport(report: CodeReport, code: string): void {
  const { verdict } = codeVerdict(report);
  if (verdict !== 'open') void keep(code, verdict === 'right' ? 'passed' : 'failed');
}

/** Saves replaced code as a version, unless it is starter code or the solution. */
function onreplace(code: string): void {
  const given = [...beginnings.map((beginning) => beginning.code), solutionOf(number)];
  if (!given.includes(code)) void keep(code, 'not run');
}
</script>

<svelte:window onfocus={refresh} />

{#snippet tools(code: string, take: (code: string) => void)}
  <CodeTools step={number} {versions} {kept} {code} {take} />
{/snippet}

<CodeExercise
  id="{idPrefix}{number}"
  label="Step {number}"
  title="{subject} {steps[before]?.gains}"
  start={own ?? solutionBefore}
  {beginnings}
  solution={solutionOf(number)}
  worker={() => worker(number)}
  {...options}
  {onreport}
  {onreplace}
  {tools}
  {hints}
  {children}
/>

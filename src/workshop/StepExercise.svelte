<script lang="ts">
// The exercise for one step of either workshop.
//
// The editor starts with the reader's draft for this step. Without a draft, it uses their newest
// code that passed the previous step, or else the previous step's solution.
import { onMount, type Snippet } from 'svelte';
import { on } from 'svelte/events';
import { progress } from '../kit/exercise/progress-store.svelte.ts';
import CodeExercise from '../tools/runner/CodeExercise.svelte';
import { codeVerdict } from '../tools/runner/code-verdict.ts';
import type { CodeReport } from '../tools/runner/harness.ts';
import CodeTools from './CodeTools.svelte';
import StartNote from './StartNote.svelte';
import StepRules from './StepRules.svelte';
import { hasPassed, type Outcome, passedOf, type Version, Versions } from './versions.ts';
import type { StepProps, Workshop } from './workshop.ts';

interface Props extends StepProps {
  workshop: Workshop;
  /** Further tools that work on the code in the editor. */
  extras?: Snippet<[code: string, select: (line: number) => void]>;
}
let { workshop, number, hints = [], children, extras }: Props = $props();

// svelte-ignore state_referenced_locally (a step belongs to one workshop)
const { name, idPrefix, subject, steps, ending, solutionOf, worker, reference, ...options } =
  workshop;
const before = $derived(number - 1);
const following = $derived(steps[number] ?? ending);
const id = $derived(`${idPrefix}${number}`);
const versionStore = new Versions(name);
let versions: readonly Version[] = $state.raw([]);
let kept = $state(true);
let hadDraft = $state(false);
let exercise: ReturnType<typeof CodeExercise>;
const solutionBefore = $derived(solutionOf(before));
/** The reader's own code that passed the previous step. */
const own = $derived(
  passedOf(
    versions.filter(({ code }) => code !== solutionBefore),
    before,
  ),
);
/** The reader's latest attempt at the previous step, if none of their code has passed it. */
const unfinished = $derived.by(() => {
  if (own !== undefined) return undefined;
  const given = [solutionBefore, solutionOf(before - 1), passedOf(versions, before - 1)];
  const saved = versions.filter(({ step }) => step === before).map(({ code }) => code);
  const attempts = [progress.of(`${idPrefix}${before}`).draft, ...saved];
  return attempts.find((code) => code !== undefined && !given.includes(code));
});
const origin = $derived(hadDraft ? 'draft' : own === undefined ? 'solution' : 'own code');
const beginnings = $derived([
  ...(own === undefined ? [] : [{ label: `My code from step ${before}`, code: own }]),
  {
    label: before === 0 ? 'Reset code' : `Solution to step ${before}`,
    code: solutionBefore,
  },
]);

onMount(() => {
  progress.load();
  hadDraft = progress.of(id).draft !== undefined;
  const loaded = refresh();
  // RunNow.astro sends this event. The code to run may be a version that is still loading.
  return on(window, 'run-step', async ({ target }) => {
    await loaded;
    exercise.runInFullWindow(target as HTMLElement);
  });
});

// A draft that another tab displaced also becomes a version, so it outlives the notice about it.
const archived = new Set<string>();
$effect(() => {
  for (const code of progress.of(id).displaced ?? []) {
    if (!archived.has(code)) void keep(code, 'not run');
    archived.add(code);
  }
});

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

/** The tests are deterministic, so code that has passed can fail only if they have changed. */
function failureNotice(code: string): string | undefined {
  if (!hasPassed(versions, number, code)) return undefined;
  return 'This code passed before. The tests now cover more situations, and it fails in one of them. The step stays completed and your code is kept, but later steps may find the same bug.';
}

/** Saves replaced code as a version, unless it is starter code or the solution. */
function onreplace(code: string): void {
  const given = [...beginnings.map((beginning) => beginning.code), solutionOf(number)];
  if (!given.includes(code)) void keep(code, 'not run');
}
</script>

<svelte:window onfocus={refresh} />

{#snippet tools(code: string, take: (code: string) => void, select: (line: number) => void)}
  <CodeTools workshop={name} step={number} {versions} {kept} {code} {take} />
  {@render extras?.(code, select)}
{/snippet}

{#snippet note(take: (code: string) => void)}
  <StartNote
    {before}
    {origin}
    onunfinished={unfinished === undefined ? undefined : () => take(unfinished)}
  />
{/snippet}

{#snippet rules()}<StepRules {reference} />{/snippet}

<CodeExercise
  bind:this={exercise}
  {id}
  label="Step {number}"
  title="{subject} {steps[before]?.gains}"
  start={own ?? solutionBefore}
  {beginnings}
  solution={solutionOf(number)}
  worker={() => worker(number)}
  {...options}
  {onreport}
  {onreplace}
  isExpandable
  next={{ title: following.title, href: `../${following.slug}/` }}
  note={before > 0 ? note : undefined}
  {rules}
  {failureNotice}
  {tools}
  {hints}
  {children}
/>

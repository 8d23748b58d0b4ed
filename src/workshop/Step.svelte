<script lang="ts">
// The exercise of one step of the workshop: the reader's store, which grows from step to step.
//
//     <Step number={3} hints={['...', '...']} client:use>The task.</Step>
//
// The editor has the reader's own code of this step; if there is none, their newest code that passed
// the step before; else the solution of that one.
import { onMount, type Snippet } from 'svelte';
import type { Caption } from '../player/caption.ts';
import CodeExercise from '../runner/CodeExercise.svelte';
import { codeVerdict } from '../runner/code-verdict.ts';
import { FILE_NAMES } from '../runner/file-names.ts';
import type { CodeReport } from '../runner/harness.ts';
import CodeTools from './CodeTools.svelte';
import { solutionOf } from './solutions.ts';
import { workshopSteps } from './steps.ts';
import { type Outcome, passedOf, type Version, Versions } from './versions.ts';

interface Props {
  /** From 1; see steps.ts. */
  number: number;
  hints?: readonly (Caption | string)[];
  /** The task. */
  children?: Snippet | undefined;
}
let { number, hints = [], children }: Props = $props();

/** The judge takes two seconds on a fast laptop, and ten times that on an old phone that is warm. */
const LIMIT_MS = 60_000;

const before = $derived(number - 1);
const gains = $derived(workshopSteps[before]?.gains);
const keeper = new Versions();
let versions: readonly Version[] = $state.raw([]);
let kept = $state(true);
/** The reader's code that passed the step before. */
const own = $derived(passedOf(versions, before));
const solutionBefore = $derived(solutionOf(before));
const beginnings = $derived([
  ...(own === undefined ? [] : [{ label: `My code from step ${before}`, code: own }]),
  {
    label: before === 0 ? 'Begin again' : `The solution of step ${before}`,
    code: solutionBefore,
  },
]);

onMount(refresh);

/** Another tab may have added to them. */
async function refresh(): Promise<void> {
  versions = await keeper.all();
  kept = keeper.kept;
}

async function keep(code: string, outcome: Outcome): Promise<void> {
  await keeper.add({ step: number, code, outcome, atMs: Date.now() });
  await refresh();
}

function onreport(report: CodeReport, code: string): void {
  const { verdict } = codeVerdict(report);
  if (verdict !== 'open') void keep(code, verdict === 'right' ? 'passed' : 'failed');
}

/** What can be had again with one press needs no version. */
function onreplace(code: string): void {
  const given = [...beginnings.map((beginning) => beginning.code), solutionOf(number)];
  if (!given.includes(code)) void keep(code, 'not run');
}

const worker = () =>
  new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: String(number) });
</script>

<svelte:window onfocus={refresh} />

{#snippet tools(code: string, take: (code: string) => void)}
  <CodeTools step={number} {versions} {kept} {code} {take} />
{/snippet}

<CodeExercise
  id="workshop/step-{number}"
  label="Step {number}"
  title="Your store {gains}"
  start={own ?? solutionBefore}
  {beginnings}
  solution={solutionOf(number)}
  {worker}
  names={FILE_NAMES}
  limitMs={LIMIT_MS}
  {onreport}
  {onreplace}
  {tools}
  {hints}
  {children}
/>

<script lang="ts">
// The exercise for one workshop step, in which the reader extends their own store.
//
//     <Step number={3} hints={['...', '...']} client:use>The task.</Step>
//
// The editor starts with the reader's draft for this step. Without a draft, it uses their newest
// code that passed the previous step, or else the previous step's solution.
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
  /** The 1-based step number. See steps.ts. */
  number: number;
  hints?: readonly (Caption | string)[];
  /** The task description. */
  children?: Snippet | undefined;
}
let { number, hints = [], children }: Props = $props();

/**
 * The judge takes two seconds on a fast laptop, and ten times as long on an old, throttled phone.
 */
const LIMIT_MS = 60_000;

const before = $derived(number - 1);
const gains = $derived(workshopSteps[before]?.gains);
const versionStore = new Versions();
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

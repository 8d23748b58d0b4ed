<script lang="ts">
// An exercise that is answered by a function: it runs in a worker, against cases that
// drive the engine, when the reader presses Run and never otherwise.
import { onMount, type Snippet, tick, untrack } from 'svelte';
import Exercise from '../exercise/Exercise.svelte';
import { progress } from '../exercise/progress-store.svelte.ts';
import type { Caption } from '../player/caption.ts';
import Cases from './Cases.svelte';
import { codeVerdict, wrongLine } from './code-verdict.ts';
import Editor from './Editor.svelte';
import type { CaseResult, CodeReport } from './harness.ts';
import type { KnownName } from './known-names.ts';
import LineButton from './LineButton.svelte';
import RunButton, { SAME_PRESS_MS } from './RunButton.svelte';
import { runCode } from './run-code.ts';
import Solution from './Solution.svelte';

/** Code that the reader may begin with, and what its button says. */
export interface Beginning {
  readonly label: string;
  readonly code: string;
}

interface Props {
  id: string;
  label: string;
  title: string;
  /** What the reader finds in the editor. It may change as long as nothing was typed. */
  start: string;
  /** What the reader may go back to; `start` by default. */
  beginnings?: readonly Beginning[];
  /** Makes a worker that serves the harness:
   * `() => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })` */
  worker: () => Worker;
  /** How long all cases may take together, if more than two seconds. */
  limitMs?: number;
  /** What the exercise offers to the code: suggested in the editor, and explained. */
  names?: readonly KnownName[];
  /** Gets what came of each run, and the code that was run. */
  onreport?: (report: CodeReport, code: string) => void;
  /** Gets the code that something else takes the place of. */
  onreplace?: (code: string) => void;
  /** More that can be done with the code; it can put another in the editor. */
  tools?: Snippet<[code: string, take: (code: string) => void]>;
  children?: Snippet | undefined;
  hints?: readonly (Caption | string)[];
  /** Code that passes every case. */
  solution?: string;
}
let {
  id,
  start,
  beginnings = [{ label: 'Begin again', code: start }],
  worker,
  limitMs,
  names,
  onreport,
  onreplace,
  tools,
  children,
  solution,
  ...frame
}: Props = $props();

// svelte-ignore state_referenced_locally (where the editor begins)
let code = $state(start);
/** Stops the run that is under way. */
let stopper: AbortController | undefined = $state.raw();
const running = $derived(stopper !== undefined);
let report: CodeReport | undefined = $state.raw();
/** They come one by one, before the report does. */
let cases: readonly CaseResult[] = $state.raw([]);
let lastCases: readonly CaseResult[] = $state.raw([]);
/** The code that they are about. */
let ran = $state('');
/** The line of it that is at work in a figure. */
let line: number | undefined = $state();
let ready = $state(false);
let exercise: ReturnType<typeof Exercise<CodeReport>>;
let editor: ReturnType<typeof Editor>;
/** As it was found or kept last: another tab may have kept something newer. */
// svelte-ignore state_referenced_locally
let known = start;

onMount(() => {
  progress.load();
  // What was typed before the scripts were there counts.
  if (code === start) code = known = progress.of(id).draft ?? start;
  ready = true;
  return stop;
});

// svelte-ignore state_referenced_locally (what the editor has begun with)
let begun = start;
$effect(() => {
  if (untrack(() => code) === begun) code = known = start;
  begun = start;
});

/** The editor may be as high as the window: then nothing else would show that the keys were taken. */
async function runByKeys(): Promise<void> {
  void run();
  await tick();
  exercise.show();
}

async function run(): Promise<void> {
  if (running || !ready) return;
  const pressedMs = performance.now();
  stopper = new AbortController();
  report = undefined;
  lastCases = cases;
  cases = [];
  exercise.wait('Running.');
  keepDraft();
  ran = code;
  report = await runCode(worker, ran, {
    limitMs,
    signal: stopper.signal,
    onbegin: (title) => exercise.wait(`Running: ${title}.`),
    oncase: (results) => (cases = results),
  });
  lastCases = [];
  exercise.judge(report);
  onreport?.(report, ran);
  stopper = undefined;
  // Nothing moves under a finger that may press twice.
  if (report.kind !== 'cancelled')
    setTimeout(() => exercise.show(), pressedMs + SAME_PRESS_MS - performance.now());
}

function stop(): void {
  stopper?.abort();
}

/** Escape stops the run, unless it was meant for something else, such as a list of suggestions. */
function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || event.defaultPrevented) return;
  // The body has the focus where a click gives it to no button, as in Safari.
  if (document.activeElement?.matches(`body, [data-exercise="${id}"] *`)) stop();
}

function onselect(line: number): void {
  editor.select(line);
}

/** Undo brings back what was there. */
function take(text: string): void {
  if (text === code) return;
  onreplace?.(code);
  editor.replaceAll(text);
  if (running) return;
  report = undefined;
  cases = [];
  exercise.wait();
}

/** Code that is still as it was found is no draft. */
function keepDraft(): void {
  if (!ready || code === known) return;
  known = code;
  progress.draft(id, code);
}
</script>

<svelte:document onvisibilitychange={keepDraft} {onkeydown} />

{#snippet solved()}
  <Solution yours={code} solution={solution ?? ''} ontake={() => take(solution ?? '')} />
{/snippet}

<Exercise {id} {...frame} {children} check={codeVerdict} bind:this={exercise} solution={solution ? solved : undefined}>
  {#snippet arena()}
    <div onfocusout={keepDraft}>
      <Editor
        bind:code
        bind:this={editor}
        label="Your code"
        wrong={wrongLine(report)}
        currentLine={line}
        {names}
        onrun={runByKeys}
      />
    </div>
    <div class="buttons">
      <RunButton {running} onrun={run} onstop={stop} />
      {#each beginnings as { label, code: text } (label)}
        <button class="action" type="button" onclick={() => take(text)}>{label}</button>
      {/each}
    </div>
    {@render tools?.(code, take)}
    {#if report?.message && report.kind === 'broken'}
      <p class="broken">{report.message} <LineButton line={report.line} {onselect} /></p>
    {/if}
    <Cases results={cases} last={lastCases} code={ran} {onselect} online={(at) => (line = at)} />
  {/snippet}
</Exercise>

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-top: var(--space-3);
  }

  .broken {
    margin: var(--space-3) 0 0;
    font-family: var(--font-ui);
    font-size: var(--text-ui);
    overflow-wrap: anywhere;
  }
</style>

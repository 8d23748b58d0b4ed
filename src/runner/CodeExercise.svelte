<script lang="ts">
// An exercise in which the reader writes a function. The code runs in a worker against test cases
// that drive the engine, and only when the reader presses Run.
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
import type { ReplayLoader } from './replay-loader.ts';
import { runCode } from './run-code.ts';
import Solution from './Solution.svelte';

/** A choice of starter code, with its button label. */
export interface Beginning {
  readonly label: string;
  readonly code: string;
}

interface Props {
  id: string;
  label: string;
  title: string;
  /** The initial code. It may change until the reader edits it. */
  start: string;
  /** Starter code that the reader can revert to. Defaults to `start`. */
  beginnings?: readonly Beginning[];
  /**
   * Creates a worker that serves the harness:
   * `() => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })`
   */
  worker: () => Worker;
  /** Time limit for all cases together. Defaults to two seconds. */
  limitMs?: number;
  /** The API available to the code, for completions and inline documentation. */
  names?: readonly KnownName[];
  /** Loads the figure that shows a failure's `replay`. */
  replayFigure?: ReplayLoader;
  /** Called after each run with the report and the code that was run. */
  onreport?: (report: CodeReport, code: string) => void;
  /** Called with the old code when it is replaced. */
  onreplace?: (code: string) => void;
  /** Additional controls. They can call `take` to replace the code in the editor. */
  tools?: Snippet<[code: string, take: (code: string) => void]>;
  children?: Snippet | undefined;
  hints?: readonly (Caption | string)[];
  /** Code that passes every case. */
  solution?: string;
}
let {
  id,
  start,
  beginnings = [{ label: 'Reset code', code: start }],
  worker,
  limitMs,
  names,
  replayFigure,
  onreport,
  onreplace,
  tools,
  children,
  solution,
  ...frame
}: Props = $props();

// svelte-ignore state_referenced_locally (where the editor begins)
let code = $state(start);
/** Aborts the current run. */
let stopper: AbortController | undefined = $state.raw();
const running = $derived(stopper !== undefined);
let report: CodeReport | undefined = $state.raw();
/** Results arrive one at a time, before the final report. */
let cases: readonly CaseResult[] = $state.raw([]);
let lastCases: readonly CaseResult[] = $state.raw([]);
/** The code that produced `cases`. */
let ran = $state('');
/** The line of that code that a figure is currently showing. */
let line: number | undefined = $state();
let ready = $state(false);
let exercise: ReturnType<typeof Exercise<CodeReport>>;
let editor: ReturnType<typeof Editor>;
/** The code as this tab last loaded or saved it. Another tab may have saved a newer draft. */
// svelte-ignore state_referenced_locally
let known = start;

onMount(() => {
  progress.load();
  // Preserve anything typed before hydration.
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

/** Runs the code and scrolls to the verdict, which a tall editor could otherwise hide. */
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
  // Delay scrolling until a double click can no longer land on a different element.
  if (report.kind !== 'cancelled')
    setTimeout(() => exercise.show(), pressedMs + SAME_PRESS_MS - performance.now());
}

function stop(): void {
  stopper?.abort();
}

/** Escape stops the run, unless another element, such as the completion list, handled it. */
function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || event.defaultPrevented) return;
  // Safari does not focus a button on click, so the body may have the focus.
  if (document.activeElement?.matches(`body, [data-exercise="${id}"] *`)) stop();
}

function onselect(line: number): void {
  editor.select(line);
}

/** Replaces the code. The replacement can be undone. */
function take(text: string): void {
  if (text === code) return;
  onreplace?.(code);
  editor.replaceAll(text);
  if (running) return;
  report = undefined;
  cases = [];
  exercise.wait();
}

/** Saves the code as a draft if it has changed. */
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
    <Cases results={cases} last={lastCases} code={ran} {replayFigure} {onselect} online={(at) => (line = at)} />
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

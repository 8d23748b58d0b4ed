<script lang="ts">
// An exercise in which the reader writes a function. The code runs in a worker against test cases
// that drive the engine, and only when the reader presses Run.
import { onMount, type Snippet, tick, untrack } from 'svelte';
import DraftNotice from '../../kit/exercise/DraftNotice.svelte';
import { Draft } from '../../kit/exercise/draft.svelte.ts';
import Exercise from '../../kit/exercise/Exercise.svelte';
import type { Caption } from '../../kit/text/caption.ts';
import Prose from '../../kit/ui/Prose.svelte';
import Cases from './Cases.svelte';
import ComparisonTable from './ComparisonTable.svelte';
import { codeVerdict, wrongLine } from './code-verdict.ts';
import Editor from './Editor.svelte';
import type { CaseResult, CodeReport } from './harness.ts';
import type { KnownName } from './known-names.ts';
import LineButton from './LineButton.svelte';
import { movedLine } from './line-diff.ts';
import RunButton, { SAME_PRESS_MS } from './RunButton.svelte';
import type { ReplayLoader } from './replay-loader.ts';
import { runCode } from './run-code.ts';
import Solution from './Solution.svelte';
import Workspace from './Workspace.svelte';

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
  /** Whether to offer the full-window layout, which suits a long program. */
  isExpandable?: boolean;
  /** Shown below the task in the full window, which covers the rest of the page. */
  rules?: Snippet;
  /** Returns a notice that the reader should see first if this code fails a case. */
  failureNotice?: (code: string) => string | undefined;
  /** The page to offer once every case passes. */
  next?: { readonly title: string; readonly href: string };
  /** Shown above the editor. */
  note?: Snippet<[take: (code: string) => void]> | undefined;
  /** Additional controls. They can call `take` to replace the code, and `select` to select a line. */
  tools?: Snippet<[code: string, take: (code: string) => void, select: (line: number) => void]>;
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
  isExpandable = false,
  rules,
  failureNotice,
  next,
  note,
  tools,
  children,
  solution,
  ...frame
}: Props = $props();

// svelte-ignore state_referenced_locally (an ID never changes)
const draft = new Draft(id, () => start);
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
/** The completed fraction of the current run. */
let fraction = $state(0);
let isFull = $state(false);
let ready = false;
let exercise: ReturnType<typeof Exercise<CodeReport>>;
let workspace: ReturnType<typeof Workspace>;
let editor: ReturnType<typeof Editor>;
let noticeElement: HTMLElement | undefined = $state();
let comparisonElement: HTMLElement | undefined = $state();

const wrong = $derived.by(() => {
  const found = wrongLine(report);
  const at = inEditor(found?.line);
  return found && at !== undefined ? { ...found, line: at } : undefined;
});

const notice = $derived(cases.some(({ passed }) => !passed) ? failureNotice?.(ran) : undefined);

onMount(() => {
  ready = true;
  return stop;
});

/**
 * Converts a line of the code that was run to its position in the editor, where the reader may have
 * edited since. The editor moves existing marks itself, so typing does not recompute them.
 */
function inEditor(at: number | undefined): number | undefined {
  return at === undefined ? undefined : untrack(() => movedLine(ran, draft.text, at));
}

/** Runs the code and scrolls to the verdict, which a tall editor could otherwise hide. */
async function runByKeys(): Promise<void> {
  void run();
  await tick();
  exercise.show();
}

/** Runs the code for a button outside the exercise, which gets the focus back afterward. */
export function runInFullWindow(button: HTMLElement): void {
  workspace.expand(button);
  void run();
}

async function run(): Promise<void> {
  if (running || !ready) return;
  const pressedMs = performance.now();
  stopper = new AbortController();
  lastCases = cases;
  clearResults('Running.');
  fraction = 0;
  void workspace.show('results');
  draft.save();
  ran = draft.text;
  report = await runCode(worker, ran, {
    limitMs,
    signal: stopper.signal,
    onbegin: (title) => exercise.wait(`Running: ${title}.`),
    oncase: (results) => (cases = results),
    onprogress: (done) => (fraction = done),
  });
  lastCases = [];
  exercise.judge(report);
  onreport?.(report, ran);
  stopper = undefined;
  // A replay scrolls itself into view.
  if (report.kind === 'cancelled' || (!notice && cases.some(({ replay }) => replay))) return;
  // Delay scrolling until a double click can no longer land on a different element.
  setTimeout(showOutcome, pressedMs + SAME_PRESS_MS - performance.now());
}

function showOutcome(): void {
  if (exercise.show()) (noticeElement ?? comparisonElement)?.scrollIntoView({ block: 'nearest' });
}

function stop(): void {
  stopper?.abort();
}

function clearResults(message?: string): void {
  report = undefined;
  cases = [];
  exercise.wait(message);
}

async function select(at: number): Promise<void> {
  await workspace.show('code');
  editor.select(at);
}

const onselect = (at: number) => select(inEditor(at) ?? at);

/** Replaces the code. The replacement can be undone. */
async function take(text: string): Promise<void> {
  await workspace.show('code');
  if (text === draft.text) return;
  onreplace?.(draft.text);
  editor.replaceAll(text);
  draft.save();
  if (!running) clearResults();
}
</script>

{#snippet solved()}
  <Solution yours={draft.text} solution={solution ?? ''} ontake={() => take(solution ?? '')} />
{/snippet}

{#snippet code()}
  <!-- In the full window, the note gives up its space once edited code has run. -->
  {#if !isFull || ran === '' || ran === start}{@render note?.(take)}{/if}
  <Editor
    bind:code={draft.text}
    bind:this={editor}
    label="Your code"
    {wrong}
    currentLine={inEditor(line)}
    {names}
    fills={isFull}
    onrun={runByKeys}
  />
  <DraftNotice {draft} onchoose={() => editor.focus()} />
{/snippet}

{#snippet restarts()}
  {#each beginnings as { label, code: text } (label)}
    <button class="action" type="button" onclick={() => take(text)}><Prose text={label} /></button>
  {/each}
{/snippet}

{#snippet controls()}
  <RunButton {running} onrun={run} onstop={stop} />
  {#if isExpandable}
    <progress
      class={{ edge: isFull }}
      aria-label="Progress of the run"
      value={fraction}
      data-running={running}
    ></progress>
  {:else}
    {@render restarts()}
  {/if}
{/snippet}

{#snippet toolbox()}
  {#if isExpandable}<div class="buttons ui-row">{@render restarts()}</div>{/if}
  {@render tools?.(draft.text, take, select)}
{/snippet}

{#snippet results()}
  {#if report?.message && report.kind === 'broken'}
    <p class="message ui-break">{report.message} <LineButton line={report.line} {onselect} /></p>
  {:else if isFull && !running && cases.length === 0}
    <p class="message ui-break">Press Run to test your code.</p>
  {/if}
  {#if notice}<p class="message ui-panel ui-break" role="alert" bind:this={noticeElement}>
      <Prose text={notice} />
    </p>{/if}
  <Cases
    results={cases}
    last={lastCases}
    code={ran}
    {replayFigure}
    opensReplay={!notice}
    {onselect}
    onselectline={(at) => (line = at)}
  />
  {#if report?.comparison}
    <div bind:this={comparisonElement}><ComparisonTable comparison={report.comparison} /></div>
  {/if}
{/snippet}

<Exercise
  {id}
  {...frame}
  {children}
  check={codeVerdict}
  bind:this={exercise}
  solution={solution ? solved : undefined}
>
  {#snippet layout(task, verdict, hints)}
    <Workspace
      bind:this={workspace}
      bind:isFull
      title="{frame.label}: {frame.title}"
      {isExpandable}
      panes={{ task, code, results, hints, tools: toolbox }}
      {rules}
      {controls}
      {verdict}
      next={report && codeVerdict(report).verdict === 'right' ? next : undefined}
      onstop={running ? stop : undefined}
    />
  {/snippet}
</Exercise>

<style>
.buttons {
  margin-top: var(--space-2);
}

/* The bar keeps its space while idle, so the buttons do not move when a run starts. */
progress {
  flex: 1;
  width: 2rem;
  accent-color: var(--ink);
}

progress.edge {
  position: absolute;
  inset: auto 0 0;
  width: 100%;
  height: 0.75rem;
}

progress[data-running='false'] {
  visibility: hidden;
}

.message {
  margin: var(--space-3) 0 0;
}
</style>

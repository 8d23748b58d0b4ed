<script lang="ts">
// The SQL lab. Its first view has the editor, the result, the keys read, the tables and the index
// advice. Its second view has the servers and their log.

import { onDestroy, onMount } from 'svelte';
import { counted } from '../../kit/text/format.ts';
import Figure from '../../kit/ui/Figure.svelte';
import { filesIn, type RunAction, runAction } from './actions.ts';
import { statusOf } from './advice.ts';
import { Draft } from './draft.svelte.ts';
import type { LabEvent } from './events.ts';
import { contains } from './replay.ts';
import { isExample, OPENING_QUERY, SLOW_QUERY } from './sample.ts';
import { Session } from './session.svelte.ts';
import { endedTransactionReads } from './state.ts';
import { tokensOf } from './tokens.ts';
import AdvicePanel from './view/AdvicePanel.svelte';
import EarlierWork from './view/EarlierWork.svelte';
import Editor from './view/Editor.svelte';
import Examples from './view/Examples.svelte';
import FileBar from './view/FileBar.svelte';
import Guides from './view/Guides.svelte';
import KeyRanges from './view/KeyRanges.svelte';
import LogRecords from './view/LogRecords.svelte';
import Panel from './view/Panel.svelte';
import Placement from './view/Placement.svelte';
import PlanPanel from './view/PlanPanel.svelte';
import ResultRows from './view/ResultRows.svelte';
import Schema from './view/Schema.svelte';
import Servers from './view/Servers.svelte';
import Transcript from './view/Transcript.svelte';

interface Props {
  /** The result of `openSample`, from the site build. Only the worker loads the engine. */
  opening: readonly LabEvent[];
}
let { opening }: Props = $props();

// svelte-ignore state_referenced_locally (the opening never changes)
const session = new Session(opening, showReplayed);
const { player, saved } = session;
let guideName = $state(SLOW_QUERY.name);
const draft = new Draft();
let isSaving = $state(false);
/** Whether the editor's text is from before a reload, in which case a replay leaves it alone. */
let isResumed = false;
let root: HTMLElement;

const lab = $derived(player.state);
const schema = $derived(lab.schema);
const tables = $derived(
  Object.fromEntries(schema.map((one) => [one.name, one.columns.map(({ name }) => name)])),
);
const latest = $derived(lab.statements.at(-1));
const outcome = $derived(latest?.outcome);
const problem = $derived(session.problem || lab.notice);
const isFileTask = $derived(session.origin === 'file bar');
const isBusy = $derived(session.progress !== undefined);
const isIndexMissing = $derived(statusOf(lab.tuning) === 'missing');
const isUntouched = $derived(!lab.file && lab.statements.length <= 1);
const { actions } = $derived(player.run.history);
const earlier = $derived(saved.missingFrom(actions));

onMount(() => {
  if (document.documentElement.hasAttribute('data-alone')) return;
  const text = saved.load();
  if (text !== undefined && draft.text === OPENING_QUERY) draft.text = text;
  isResumed = saved.earlier.length > 0;
  isSaving = true;
});
onDestroy(() => session.close());

$effect(() => {
  if (isSaving) saved.save({ text: draft.text, actions: session.work });
});

/** Moves the focus from a pressed button that is about to disappear. */
function keepFocus(): void {
  root.querySelector('figure')?.focus({ preventScroll: true });
}

function runExample(action: RunAction, isPlayed = false): void {
  draft.show(action);
  void session.act(action, isPlayed);
}

function reveal(title: string): void {
  root.querySelector(`[data-panel="${title}"]`)?.scrollIntoView({ block: 'nearest' });
}

function showRows(preview: string): void {
  runExample(runAction(preview, draft.connection));
  reveal('Result');
}

function openSample(): void {
  keepFocus();
  void showLoaded(session.act({ do: 'sample' }));
}

/** Makes the editor match a newly opened file, but keeps the reader's SQL if its tables remain. */
async function showLoaded(loading: Promise<void>): Promise<void> {
  const { text } = draft;
  const { run } = player;
  const { report } = session;
  const tablesBefore = tablesIn(text);
  const supplied = [
    ...lab.schema.map(({ preview }) => preview),
    ...lab.lookups.map((one) => one.text),
  ];
  const isSupplied = text === '' || isExample(text) || supplied.includes(text);
  await loading;
  if (player.run === run || lab.notice || draft.text !== text) return;
  if (isResumed && !isSupplied && (session.report !== report || earlier.length > 0)) return;
  const remaining = tablesIn(text);
  if (latest) draft.show(latest);
  else if (isSupplied || tablesBefore.some((name) => !remaining.includes(name)))
    draft.text = lab.lookups[0]?.text ?? lab.schema[0]?.preview ?? '';
}

/** Returns the current tables and views that a text names, in lowercase. */
function tablesIn(text: string): string[] {
  const words = tokensOf(text.toLowerCase()).map(([token]) => token.replace(/^["`[]|["`\]]$/g, ''));
  return lab.schema.map(({ name }) => name.toLowerCase()).filter((name) => words.includes(name));
}

/** Shows the statement of a share link, and the servers if one of them crashes in a replay. */
function showReplayed(): void {
  const isOwn = session.report ? isResumed : contains(saved.earlier, actions);
  if (latest) draft.show(isOwn ? { ...latest, text: draft.text } : latest);
  if (player.entries.some(({ event }) => event.type === 'lab.crash'))
    root.querySelector<HTMLElement>('[role="tab"]:last-child')?.click();
}
</script>

{#snippet fileBar()}
  <FileBar
    {lab}
    hasFiles={filesIn(session.work).length > 0}
    progress={isFileTask ? session.progress : undefined}
    problem={isFileTask ? problem : ''}
    onfiles={(files) => showLoaded(session.openFile(files))}
    onimport={(action) => showLoaded(session.act(action))}
  />
{/snippet}

{#snippet editor(isPrimary: boolean, isPlayed: boolean, hasAdvice = false)}
  <Editor
    {draft}
    {lab}
    {session}
    {tables}
    {isPrimary}
    onadvice={hasAdvice ? () => reveal('Index advice') : undefined}
    onrun={() => session.act(runAction(draft.sql, draft.connection), isPlayed)}
  />
{/snippet}

{#snippet result()}
  {const count = $derived(outcome?.columns.length ? counted(outcome.rowCount, 'row') : '')}
  {const source = $derived(isUntouched && earlier.length > 0 ? ' of the sample query' : '')}
  <Panel
    title="Result"
    note={isBusy || !count ? '' : count + source}
    isOutdated={isBusy}
    subject={outcome}
  >
    {#if problem && !isFileTask}
      <p class="problem" role="alert">{problem}</p>
    {:else}
      <ResultRows statement={latest} />
    {/if}
  </Panel>
{/snippet}

{#snippet keys()}
  {const ended = $derived(endedTransactionReads(lab))}
  {const reads = $derived(ended ?? latest?.reads ?? [])}
  {const count = $derived(reads.reduce((sum, { keyCount }) => sum + keyCount, 0))}
  <Panel
    title="Keys read"
    note={latest && !isBusy ? counted(count, 'key') + (ended ? ' in the transaction' : '') : ''}
    isOutdated={isBusy}
    subject={outcome}
  >
    <KeyRanges {lab} {reads} />
  </Panel>
{/snippet}

{#snippet query()}
  <div class="ui-stack">
    <EarlierWork {earlier} {session} onpress={keepFocus} />
    <div class="sources">
      <Examples
        {lab}
        isPrimary={isUntouched && !isBusy && earlier.length === 0}
        onrun={runExample}
        onsample={openSample}
      />
      {@render fileBar()}
    </div>
    <div class="row upper">
      {@render editor(!isUntouched && !isIndexMissing, false, isIndexMissing)}
      {@render result()}
      {@render keys()}
    </div>
    <div class="row lower query">
      <AdvicePanel
        tuning={lab.tuning}
        {tables}
        {isBusy}
        ontry={(text) => session.act({ do: 'try', text })}
      />
      <Schema {lab} onrun={showRows} />
    </div>
  </div>
{/snippet}

{#snippet servers()}
  <div class="ui-stack">
    <EarlierWork {earlier} {session} onpress={keepFocus} />
    {@render fileBar()}
    {#if lab.file}
      <Placement
        {lab}
        file={lab.file}
        fileBytes={session.sizeOf(lab.file)}
        onact={(action) => session.act(action)}
      />
    {:else}
      <Guides
        bind:name={guideName}
        statements={lab.statements}
        onrun={(action) => runExample(action, true)}
      />
    {/if}
    <div class="row upper">
      <Panel title="Servers" grows>
        {#if lab.isOnStore}
          Your database is on one store, which has no servers to crash.
        {:else}
          <Servers
            {lab}
            requests={latest?.requests ?? []}
            onact={(action) => session.act(action, true)}
          />
        {/if}
      </Panel>
      {@render keys()}
      <Panel title="Recent statements">
        <Transcript statements={lab.statements} isTimed={!lab.isOnStore} />
      </Panel>
    </div>
    <div class="row lower">
      {@render editor(false, !lab.isOnStore)}
      {@render result()}
      {#if !lab.isOnStore}
        <Panel title="Log" note={counted(latest?.loggedBytes ?? 0, 'byte')} isOutdated={isBusy}>
          <LogRecords records={latest?.records ?? []} />
        </Panel>
      {/if}
    </div>
  </div>
{/snippet}

<div class={['lab', { busy: isBusy }]} bind:this={root}>
  <Figure
    {player}
    question="What does a SQL statement do?"
    stage={query}
    stageLabel="Query"
    tabs={[{ id: 'servers', label: 'Servers and crashes', body: servers }]}
    actions="none"
    hasStory={false}
  >
    {#snippet controls()}
      <PlanPanel
        statement={latest}
        {isBusy}
        onrun={(text) => runExample(runAction(text, latest?.who))}
      />
    {/snippet}
  </Figure>
</div>

<style>
@media (min-width: 72rem) {
  .lab {
    --figure-full: var(--figure-opening);
    width: min(var(--figure-full), 100vw - var(--sl-sidebar-width) - 2 * var(--sl-content-pad-x));
  }
}

.lab :global(.figure) {
  margin-block-start: calc(-1 * var(--space-6));
}

.lab :global(.figure-stage) {
  padding-block: var(--space-2);
}

/* The caption still describes the previous statement. */
.busy :global(.figure-caption) {
  opacity: 0.3;
  transition: opacity 0s 0.15s;
}

/* The panels are stacked, so the caption and Step would be out of sight below them. */
@media (width < 54rem) {
  .lab :global(.figure) {
    display: flex;
    flex-direction: column;
  }

  .lab :global(:is(.figure-head, .figure-caption)) {
    order: -1;
  }

  /* The margins cancel out, but keep the pinned controls below the editor and its result. */
  .lab :global(.figure-controls) {
    position: sticky;
    z-index: 4;
    bottom: 0;
    margin-top: 32rem;
    background: var(--surface);
  }

  .lab :global(.figure-side > .figure-actions) {
    margin-bottom: -32rem;
  }
}

@media (width < 30rem) and (height < 46rem) {
  .lab :global(.figure-question) {
    display: none;
  }
}

/* A line break ends a comment and can be part of a string, so SQL keeps its white space. */
.lab :global(:is(.verbatim, .plan .detail)) {
  white-space: pre-wrap;
}

.sources {
  display: contents;
}

.row :global([data-panel='Result']) {
  --panel-height-max: 14.5rem;
}

.row {
  --panel-height-max: 24rem;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3) var(--space-6);
}

.lower {
  margin-block-start: var(--space-1);
}

.problem {
  padding: var(--space-2) var(--space-3);
  background: var(--c-corrupt-wash);
}

/* The upper row has a fixed height, so that no result moves a control. */
@container figure (width >= 50rem) {
  .sources {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-6);
  }

  .row {
    grid-template-columns: 20rem minmax(0, 1fr) minmax(0, 1fr);
    column-gap: var(--space-4);
  }

  .row:has(> :global([data-panel='Result'])) {
    grid-template-columns: 20rem minmax(30%, max-content) minmax(11rem, 1fr);
  }

  .upper {
    --panel-height: 14.5rem;
  }

  .lower {
    --panel-height: 11.25rem;
  }

  .query > :global(:first-child) {
    grid-area: 1 / 2 / auto / -1;
  }
}
</style>

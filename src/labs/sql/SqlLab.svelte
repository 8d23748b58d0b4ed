<script lang="ts">
// The SQL lab: an editor, and what the latest statement did on a simulated cluster.

import { onDestroy, tick } from 'svelte';
import Figure from '../../kit/ui/Figure.svelte';
import PlanTree from '../../kit/worlds/sql/PlanTree.svelte';
import { type LabAction, type RunAction, runAction } from './actions.ts';
import { counted } from './counted.ts';
import { Draft } from './draft.svelte.ts';
import type { LabEvent } from './events.ts';
import { isExample, SLOW_QUERY } from './sample.ts';
import { Session } from './session.svelte.ts';
import Advice from './view/Advice.svelte';
import Editor from './view/Editor.svelte';
import FileBar from './view/FileBar.svelte';
import Guides from './view/Guides.svelte';
import KeyRanges from './view/KeyRanges.svelte';
import LogRecords from './view/LogRecords.svelte';
import Panel from './view/Panel.svelte';
import ResultRows from './view/ResultRows.svelte';
import Schema from './view/Schema.svelte';
import Servers from './view/Servers.svelte';
import Transcript from './view/Transcript.svelte';

interface Props {
  /** The result of `LabCluster.open`, from the site build. Only the worker loads the engine. */
  opening: readonly LabEvent[];
}
let { opening }: Props = $props();

// svelte-ignore state_referenced_locally (the opening never changes)
const session = new Session(opening);
const { player } = session;
let guideName = $state(SLOW_QUERY.name);
const draft = new Draft();
let panels: HTMLElement;

const lab = $derived(player.state);
const latest = $derived(lab.statements.at(-1));
const outcome = $derived(latest?.outcome);
const problem = $derived(session.problem || lab.notice);
const isFileTask = $derived(session.origin === 'file bar');

onDestroy(() => session.stop());

function runExample(action: RunAction): void {
  draft.show(action);
  void session.act(action);
}

/** Skips the playback, because the drawing is too far from the panels to be seen with them. */
async function runAndReveal(action: LabAction): Promise<void> {
  await session.act(action);
  if (session.problem) return;
  player.seek(player.length);
  await tick();
  const hasAdvice = lab.tuning?.advice.length && !outcome?.failure;
  const title = hasAdvice || action.do === 'try' ? 'Index advice' : 'Result';
  panels.querySelector(`[data-panel="${title}"]`)?.scrollIntoView({ block: 'nearest' });
}

function runDraft(): void {
  const action = runAction(draft.sql, draft.connection);
  if (lab.fileName) void runAndReveal(action);
  else void session.act(action);
}

/** Makes the editor match the result of a file, unless the reader has typed in the meantime. */
async function showLoaded(loading: Promise<void>): Promise<void> {
  const { text } = draft;
  const { run } = player;
  const isSupplied = isExample(text) || lab.schema.some(({ preview }) => preview === text);
  await loading;
  if (player.run === run || lab.notice || draft.text !== text) return;
  if (latest) draft.show(latest);
  else if (isSupplied) draft.text = '';
}
</script>

<Figure {player} question="What does a SQL statement do?" actions="none">
  {#snippet stage()}
    <div class="ui-columns" style:--gap="var(--space-4) var(--space-6)">
      <div class="ui-stack" style:--gap="var(--space-6)">
        <Transcript statements={lab.statements} progress={session.progress} />
        <Servers {lab} requests={latest?.requests ?? []} onact={(action) => session.act(action)} />
      </div>
      <KeyRanges {lab} reads={latest?.reads ?? []} />
    </div>
  {/snippet}
  {#snippet controls()}
    <div class="console ui-stack">
      {#if !lab.fileName}
        <Guides bind:name={guideName} statements={lab.statements} onrun={runExample} />
      {/if}
      <FileBar
        {lab}
        progress={isFileTask ? session.progress : ''}
        problem={(isFileTask && problem) || (lab.missing?.message ?? '')}
        onfiles={(files) => showLoaded(session.openFile(files))}
        onimport={(action) => showLoaded(session.act(action))}
        onsample={() => session.act({ do: 'sample' })}
        onstop={() => session.stop()}
      />
      <Editor
        {draft}
        {lab}
        progress={isFileTask ? '' : session.progress}
        onrun={runDraft}
        onstop={() => session.stop()}
      />
      {#if problem && !isFileTask}<p class="problem ui-break" role="alert">{problem}</p>{/if}
      <div class="ui-columns" style:--column="max(19rem, 40%)" bind:this={panels}>
        {#if latest || !lab.fileName}
          <Panel
            title="Result"
            note={outcome?.columns.length ? counted(outcome.rowCount, 'row') : ''}
            height={lab.fileName ? '4.25rem' : '10.5rem'}
          >
            <ResultRows statement={latest} />
          </Panel>
          <Panel title="Index advice" height={lab.fileName ? '4.25rem' : '16rem'}>
            {#if lab.tuning}
              <Advice
                tuning={lab.tuning}
                progress={session.progress}
                isPrimary={lab.fileName !== ''}
                ontry={(text) => runAndReveal({ do: 'try', text })}
              />
            {:else}
              After a query, this panel shows the conditions that no index serves.
            {/if}
          </Panel>
          <Panel title="Plan" height="4.25rem">
            {#if latest?.plan}<PlanTree plan={latest.plan} />{:else}No query plan.{/if}
          </Panel>
          <Panel
            title="Log"
            note={counted(latest?.loggedBytes ?? 0, 'byte')}
            height={lab.fileName ? '4.25rem' : '7.25rem'}
          >
            <LogRecords records={latest?.records ?? []} />
          </Panel>
        {/if}
      </div>
      <Panel
        title="Schema"
        note={counted(lab.strips.filter(({ kind }) => kind === 'table').length, 'table')}
        height="4.25rem"
      >
        <Schema
          schema={lab.schema}
          onrun={(text) => runAndReveal(runAction(text, draft.connection))}
        />
      </Panel>
    </div>
  {/snippet}
</Figure>

<style>
.console {
  width: 100%;
}

.problem {
  padding: var(--space-2) var(--space-3);
  background: var(--accent-wash);
}
</style>

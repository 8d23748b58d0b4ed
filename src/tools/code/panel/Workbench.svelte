<svelte:options css="injected" />

<script lang="ts" module>
/** The text in the editor of each scenario, which outlives the panel. */
const drafts = new Map<string, string>();
</script>

<script lang="ts">
// The contents of the Code panel once the engine has loaded: the current call or the editor, and
// below them the experiments and their outcome.
import { onDestroy, tick, untrack } from 'svelte';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { openEngine } from '../open-engine.ts';
import type { CodeEngine } from '../protocol.ts';
import CallView from './CallView.svelte';
import { Editing } from './editing.svelte.ts';
import FunctionName from './FunctionName.svelte';
import ReportText from './ReportText.svelte';
import { StepCalls } from './step-calls.svelte.ts';

interface Props {
  player: AnyPlayer;
  engine: CodeEngine;
  editRequests: number;
  /** Called when the figure starts to play a failure. */
  onfailure: () => void;
}
const props: Props = $props();
const { player, engine } = untrack(() => props);
const { editable } = engine;
const { id } = player.scenario;

const editing = new Editing(player, engine, (text) => openEngine(id, text));
const stepCalls = new StepCalls(player, engine);

let root: HTMLElement;
let isEditorOpen = $state(false);
let draft = $state(drafts.get(id) ?? editable?.text ?? '');

const isSearching = $derived(editing.report?.kind === 'searching');
/** True once the code on display comes from the engine that the figure runs on. */
const isCurrent = $derived(stepCalls.engine === (editing.applied?.engine ?? engine));
const wrong = $derived.by(() => {
  const { line, message = '' } = editing.error ?? {};
  return line === undefined ? undefined : { line: line + 1, message };
});

$effect(() => stepCalls.follow(editing.applied));
$effect(() => editing.followPlayer());
$effect(() => {
  if (props.editRequests > 0 && editable) untrack(openEditor);
});

onDestroy(() => {
  drafts.set(id, draft);
  editing.restore();
});

function openEditor(): void {
  player.pause();
  draft = editing.text ?? draft;
  isEditorOpen = true;
}

async function apply(text: string): Promise<void> {
  await editing.apply(text);
  if (editing.text !== text) return;
  if (editing.error) draft = text;
  await showEditor(editing.applied === undefined && (isEditorOpen || wrong !== undefined));
  if (editing.report?.kind === 'failure') props.onfailure();
}

function restore(): void {
  editing.restore();
  void showEditor(false);
}

/** The editor and its buttons may have the focus when they disappear. */
async function showEditor(isOpen: boolean): Promise<void> {
  isEditorOpen = isOpen;
  await tick();
  if (document.activeElement === document.body)
    root?.querySelector<HTMLElement>('.edit')?.focus({ preventScroll: true });
}

/** Keeps typing from reaching the figure's shortcuts. */
function onEditorKey(event: KeyboardEvent): void {
  event.stopPropagation();
  if (event.key === 'Escape' && isSearching) editing.restore();
}
</script>

{#snippet button(label: string, onclick: () => void, attributes = {})}
  <button class="action" type="button" data-label={label} {onclick} {...attributes}>
    <Prose text={label} />
  </button>
{/snippet}

<div class="workbench" bind:this={root}>
  <div class="code-view">
    {#if editable && isEditorOpen}
      <FunctionName name={editable} />
      <!-- svelte-ignore a11y_no_static_element_interactions (only stops the editor's keys) -->
      <div class="editor" onkeydown={onEditorKey}>
        <Lazy
          load={() => import('./FunctionEditor.svelte')}
          props={{
            code: draft,
            label: `Edit ${editable.symbol}`,
            namesFile: editable.namesFile,
            wrong,
            onchange: (code: string) => (draft = code),
            onrun: () => void apply(draft),
          }}
        />
      </div>
    {:else if editable && editing.text !== undefined && !(editing.applied && isCurrent)}
      <CallView
        scenario={player.scenario}
        shown={{
          source: { ...editable, text: editing.text },
          note: 'The edit changes these lines.',
        }}
        isStale={false}
        original={editable.text}
      />
    {:else if stepCalls.shown}
      <CallView
        scenario={player.scenario}
        shown={stepCalls.shown}
        isStale={stepCalls.isStale}
        original={stepCalls.engine === engine ? undefined : editable?.text}
      />
    {:else}
      <p class="loading" role="status">Finding the code of this step…</p>
    {/if}
  </div>

  {#if editable}
    <div class="change ui-stack">
      <p class="report" role="status" data-report={editing.report?.kind}>
        <ReportText report={editing.report} {editable} />
      </p>
      <div class="ui-row full-rows" role="group" aria-label="Change the code">
        {#if isEditorOpen}
          {@render button('Run the edit', () => apply(draft), { 'data-primary': '' })}
          {@render button('Restore the original', () => {
            draft = editable.text;
            restore();
          })}
        {:else}
          {#each editable.experiments as { label, text } (label)}
            {#if editing.text === text}
              {@render button('Restore the original', restore)}
            {:else}
              {@render button(label, () => apply(text), { 'data-kind': 'fault' })}
            {/if}
          {/each}
          {@render button('Edit', openEditor, { class: 'action edit' })}
          {#if editing.text !== undefined && !editable.experiments.some(({ text }) => text === editing.text)}
            {@render button('Restore the original', restore)}
          {/if}
        {/if}
      </div>
    </div>
  {/if}
</div>

<style>
.loading {
  margin: auto;
  padding: var(--figure-pad);
}

.workbench,
.code-view,
.editor {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}

.editor > :global(p[role]) {
  padding: var(--figure-pad);
}

.change {
  flex: none;
  margin-block-start: auto;
  padding: var(--space-2) var(--figure-pad) var(--space-3);
  border-top: 1px solid var(--line);
}

.report {
  min-height: 2lh;
  max-height: 6lh;
  overflow-wrap: anywhere;
}
</style>

<script lang="ts">
// The editor of an exercise whose answer is SQL text. It keeps the reader's draft.
import DraftNotice from '../../../kit/exercise/DraftNotice.svelte';
import { Draft } from '../../../kit/exercise/draft.svelte.ts';
import type { TextError } from '../answer-schema.ts';
import { errorIn, tablesOf } from '../answer-schema.ts';
import SqlEditor from './editor/SqlEditor.svelte';

const LENGTH_MAX = 2000;

interface Props {
  /** The exercise's ID, under which the draft is saved. */
  id: string;
  label: string;
  start: string;
  /** The CREATE TABLE statements of the tables that exist before the answer runs. */
  schema: readonly string[];
  onrun: (text: string) => void;
  /** Called when the text changes, which outdates the last result. */
  onedit: () => void;
}
let { id, label, start, schema, onrun, onedit }: Props = $props();

// svelte-ignore state_referenced_locally (an ID never changes)
const draft = new Draft(id, () => start);
const isTooLong = $derived(draft.text.length > LENGTH_MAX);
const tables = $derived(tablesOf(schema));
let error: TextError | undefined = $state.raw();
let editor: SqlEditor;

function run(): void {
  draft.save();
  if (isTooLong) return;
  error = errorIn(draft.text, schema);
  onrun(draft.text);
}

function reset(): void {
  draft.text = start;
  onedit();
}

function onchoose(): void {
  editor.focus();
  onedit();
}
</script>

<SqlEditor
  {label}
  {tables}
  {error}
  rows={start.split('\n').length + 2}
  bind:value={draft.text}
  bind:this={editor}
  onrun={run}
  {onedit}
  onblur={() => draft.save()}
/>
{#if isTooLong}<p role="alert">Shorten the text to {LENGTH_MAX} characters.</p>{/if}
<DraftNotice {draft} {onchoose} />
<div class="buttons">
  <button class="action" type="button" disabled={isTooLong} onclick={run}>Run</button>
  <button class="action" type="button" disabled={draft.text === start} onclick={reset}>
    Reset
  </button>
</div>

<style>
.buttons {
  display: flex;
  gap: var(--space-2);
  margin-block: var(--space-2) var(--space-3);
}
</style>

<script lang="ts">
// The editor of an exercise whose answer is SQL text. It keeps the reader's draft.
import './sql-text.css';
import DraftNotice from '../../exercise/DraftNotice.svelte';
import { Draft } from '../../exercise/draft.svelte.ts';

const LENGTH_MAX = 2000;

interface Props {
  /** The exercise's ID, under which the draft is saved. */
  id: string;
  label: string;
  start: string;
  onrun: (text: string) => void;
  /** Called when the text changes, which outdates the last result. */
  onedit: () => void;
}
let { id, label, start, onrun, onedit }: Props = $props();

// svelte-ignore state_referenced_locally (an ID never changes)
const draft = new Draft(id, () => start);
let area: HTMLElement;

function run(): void {
  draft.save();
  onrun(draft.text);
}

function reset(): void {
  draft.text = start;
  onedit();
}

function onchoose(): void {
  area.focus();
  onedit();
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  run();
}
</script>

<textarea
  class="sql-text"
  aria-label={label}
  rows={start.split('\n').length + 3}
  maxlength={LENGTH_MAX}
  spellcheck="false"
  autocapitalize="off"
  autocomplete="off"
  bind:value={draft.text}
  bind:this={area}
  oninput={onedit}
  onchange={() => draft.save()}
  {onkeydown}></textarea>
<DraftNotice {draft} {onchoose} />
<div class="buttons">
  <button class="action" type="button" onclick={run}>Run</button>
  <button class="action" type="button" disabled={draft.text === start} onclick={reset}>
    Reset
  </button>
</div>

<style>
textarea {
  field-sizing: content;
}

.buttons {
  display: flex;
  gap: var(--space-2);
  margin-block: var(--space-2) var(--space-3);
}
</style>

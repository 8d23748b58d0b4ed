<script lang="ts">
// The text field, the values of its placeholders, and the choice of connection.
import '../../../kit/worlds/sql/sql-text.css';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { CONNECTIONS, TEXT_LENGTH_MAX } from '../actions.ts';
import { counted } from '../counted.ts';
import type { Draft } from '../draft.svelte.ts';
import { isInTransaction, type LabState } from '../state.ts';
import Parameters from './Parameters.svelte';

interface Props {
  draft: Draft;
  lab: LabState;
  /** The simulator's current task. Empty while it is idle. */
  progress: string;
  onrun: () => void;
  onstop: () => void;
}
let { draft, lab, progress, onrun, onstop }: Props = $props();

let form: HTMLFormElement;

const open = $derived(CONNECTIONS.filter((name) => isInTransaction(lab, name)));
const missingCount = $derived(draft.values.filter((value) => value === '').length);

function run(): void {
  if (!draft.isTooLong && form.reportValidity()) onrun();
}

function onkeydown(event: KeyboardEvent): void {
  const isInField = event.target instanceof HTMLInputElement;
  if (event.key !== 'Enter' || event.isComposing) return;
  if (!(isInField || event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  run();
}
</script>

<!-- The form has no submit button, which would reload the page before the scripts have loaded. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from its fields) -->
<form class="ui-stack" bind:this={form} {onkeydown}>
  <textarea
    class="sql-text"
    aria-label="SQL statement"
    placeholder="Type SQL, or paste lines from your ORM’s log"
    rows={lab.fileName ? 4 : 2}
    spellcheck="false"
    autocapitalize="off"
    autocomplete="off"
    bind:value={draft.text}></textarea>
  {#if draft.parameters.length > 0}<Parameters {draft} />{/if}
  <div class="ui-row">
    <button
      class="action"
      type="button"
      data-primary={lab.fileName && !lab.tuning?.advice.some(({ createIndex }) => createIndex)
        ? ''
        : undefined}
      disabled={draft.isTooLong}
      onclick={run}
    >
      Run
    </button>
    <RadioRow
      label="Connection"
      options={CONNECTIONS.map((name) => [name, name] as const)}
      value={draft.connection}
      onchoose={(chosen) => (draft.connection = chosen)}
    />
    <span class="status" class:busy={progress !== ''}>
      {#if progress}{progress}
      {:else if draft.isTooLong}The text is longer than {counted(TEXT_LENGTH_MAX, 'character')}.
      {:else if missingCount > 0}Enter {counted(missingCount, 'missing value')}.
      {:else if open.length > 0}Open transaction: {open.join(' and ')}{/if}
    </span>
    {#if progress}<button class="action last" type="button" onclick={onstop}>Stop</button>{/if}
  </div>
</form>

<style>
::placeholder {
  color: var(--ink-soft);
}

.status {
  font-weight: 600;
}

.busy {
  color: var(--accent);
}

.last {
  margin-inline-start: auto;
}

@container figure (width < 40rem) {
  .action {
    padding-inline: var(--space-2);
    font-size: var(--text-label);
  }

  .status {
    flex: 1 0 100%;
    order: 1;
    min-height: 1.35em;
    font-size: var(--text-label);
    line-height: 1.35;
  }
}
</style>

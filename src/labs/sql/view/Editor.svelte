<script lang="ts">
// The text field, the choice of connection, and the import of a CSV file.
import '../../../kit/worlds/sql/sql-text.css';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { CONNECTIONS, type Connection, TEXT_LENGTH_MAX } from '../actions.ts';
import { isInTransaction, type LabState } from '../state.ts';

interface Props {
  who: Connection;
  text: string;
  lab: LabState;
  /** The simulator's current task. Empty while it is idle. */
  progress: string;
  onrun: () => void;
  onfile: (file: File) => void;
  onstop: () => void;
}
let {
  who = $bindable(),
  text = $bindable(),
  lab,
  progress,
  onrun,
  onfile,
  onstop,
}: Props = $props();

let picker: HTMLInputElement;

const isTooLong = $derived(text.length > TEXT_LENGTH_MAX);
const open = $derived(CONNECTIONS.filter((name) => isInTransaction(lab, name)));

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  if (!isTooLong) onrun();
}

function onchange(): void {
  const file = picker.files?.[0];
  if (file) onfile(file);
  // Choosing the same file again must fire another change event.
  picker.value = '';
}
</script>

<div class="ui-stack">
  <textarea
    class="sql-text"
    aria-label="SQL statement"
    rows="2"
    spellcheck="false"
    autocapitalize="off"
    autocomplete="off"
    bind:value={text}
    {onkeydown}></textarea>
  <div class="ui-row">
    <button class="action" type="button" disabled={isTooLong} onclick={onrun}>Run</button>
    <RadioRow
      label="Connection"
      options={CONNECTIONS.map((name) => [name, name] as const)}
      value={who}
      onchoose={(chosen) => (who = chosen)}
    />
    <span class="status" class:busy={progress !== ''}>
      {#if progress}{progress}
      {:else if isTooLong}The text is longer than {TEXT_LENGTH_MAX.toLocaleString('en')} characters.
      {:else if open.length > 0}Open transaction: {open.join(' and ')}{/if}
    </span>
    {#if progress}
      <button class="action last" type="button" onclick={onstop}>Stop</button>
    {:else}
      <button class="action last" type="button" onclick={() => picker.click()}>Open CSV</button>
    {/if}
    <input type="file" accept=".csv,.tsv,.txt,text/csv" hidden bind:this={picker} {onchange} />
  </div>
</div>

<style>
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

<script lang="ts">
// Imports the latest CSV file again with other settings.
import SelectField from '../../../kit/ui/SelectField.svelte';
import { type ImportAction, LAB_ACTIONS } from '../actions.ts';
import { CSV_FIELDS, type CsvSettings, choiceOf } from '../csv-settings.ts';

const DEFAULT = 'Automatic';
const NAMES = Object.keys(CSV_FIELDS) as (keyof CsvSettings)[];

let { imported, onimport }: { imported: ImportAction; onimport: (action: ImportAction) => void } =
  $props();
let action = $derived(imported);

function setHeader(line: number | null | undefined): void {
  const { header: _, ...others } = action;
  action = Number.isSafeInteger(line) && line! >= 0 ? { ...others, header: line! } : others;
}
</script>

<div class="ui-row" role="group" aria-label="CSV settings">
  {#each NAMES as name (name)}
    {const { label, choices } = $derived(CSV_FIELDS[name])}
    {#if name === 'header'}
      <label class="ui-field">
        {label}
        <input
          class="control"
          type="number"
          min="0"
          placeholder={DEFAULT}
          bind:value={() => action.header, setHeader}
        />
      </label>
    {:else}
      <SelectField
        {label}
        options={[DEFAULT, ...Object.keys(choices)]}
        value={choiceOf(name, action[name]) ?? DEFAULT}
        onchoose={(choice) => (action = { ...action, [name]: choices[choice] })}
      />
    {/if}
  {/each}
  <!-- Parsing puts the fields in the order that a share link restores. -->
  <button
    class="action"
    type="button"
    onclick={() => onimport(LAB_ACTIONS.parse(action) as ImportAction)}
  >
    Import again
  </button>
</div>

<style>
div {
  align-items: end;
}

@container figure (width >= 50rem) {
  div > :global(label) {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    gap: 0;
  }
}

input.control {
  width: min(8rem, 100%);
  font-size: 1rem;
}
</style>

<script lang="ts">
// A field for each placeholder of the statement.
import '../../../systems/sql/draw/sql-text.css';
import { TEXT_LENGTH_MAX } from '../actions.ts';
import type { Draft } from '../draft.svelte.ts';

let { draft }: { draft: Draft } = $props();
</script>

<fieldset>
  <legend>
    <b>Values</b>
    <span class="ui-note">Type a number, text or NULL. Empty text is <code>''</code>.</span>
  </legend>
  <div class="ui-columns" style:--column="9rem" style:--gap="var(--space-1) var(--space-2)">
    {#each draft.parameters as { label }, index (index)}
      <label class="ui-mono ui-break">
        {label}
        <input
          class="sql-text"
          required
          placeholder="missing"
          maxlength={TEXT_LENGTH_MAX}
          autocomplete="off"
          autocorrect="off"
          autocapitalize="off"
          spellcheck="false"
          value={draft.values[index]}
          oninput={({ currentTarget }) => draft.setValue(index, currentTarget.value)}
        />
      </label>
    {/each}
  </div>
</fieldset>

<style>
legend {
  padding: 0;
}

div {
  max-height: 11rem;
  padding: 4px;
  margin-inline: -4px;
  overflow: auto;
}

label {
  align-self: end;
}

input {
  min-height: var(--target);
  margin-block-start: var(--space-1);
}

input:invalid {
  border-style: dashed;
  border-color: var(--wrong);
}

::placeholder {
  color: var(--ink-soft);
}
</style>

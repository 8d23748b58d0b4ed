<script lang="ts">
// A labeled input for a key or a value, which the browser neither completes nor corrects.
import Prose from './Prose.svelte';

interface Props {
  label: string;
  value: string;
  maxlength?: number;
  /** The width of the input. */
  characters?: number;
}
let { label, value = $bindable(), maxlength, characters = 6 }: Props = $props();
</script>

<label class="ui-field">
  <Prose text={label} /><input
    class="control control-mono"
    style:width="{characters + 2}ch"
    aria-label={label}
    bind:value
    {maxlength}
    autocomplete="off"
    autocapitalize="off"
    autocorrect="off"
    spellcheck="false"
  />
  {#if value.length === maxlength}<span role="alert">Limit: {maxlength} characters</span>{/if}
</label>

<style>
label {
  position: relative;
}

span {
  position: absolute;
  inset: -0.6lh 0 auto auto;
  padding-inline: var(--space-1);
  background: var(--ink);
  font-size: var(--text-min);
  white-space: nowrap;
  color: var(--surface);
}

input:not(:focus) + span {
  display: none;
}

input.control {
  min-width: 0;
  font-size: 1rem;
}
</style>

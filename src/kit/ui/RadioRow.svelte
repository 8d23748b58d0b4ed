<script lang="ts" generics="T extends string | number">
// A labeled row of radio buttons, drawn as one segmented control. It is a single tab stop.
import Prose from './Prose.svelte';

interface Props {
  label: string;
  options: readonly (readonly [value: T, label: string])[];
  value: T | undefined;
  /** The option that Step chooses, in a figure that has no suggested button. */
  suggested?: T | undefined;
  onchoose: (value: T) => void;
}
let { label, options, value, suggested, onchoose }: Props = $props();

const uid = $props.id();
</script>

<div class="radio-row ui-row" role="radiogroup" aria-labelledby="{uid}-label">
  <span class="ui-note" id="{uid}-label"><Prose text={label} /></span>
  <span class="options">
    {#each options as [option, text] (option)}
      <label>
        <input
          type="radio"
          name={uid}
          data-label="{label.replace(/:$/, '')}: {text}"
          data-suggested={option === suggested && option !== value ? '' : undefined}
          checked={option === value}
          onchange={() => onchoose(option)}
        />
        <Prose {text} />
      </label>
    {/each}
  </span>
</div>

<style>
.radio-row {
  gap: 2px var(--space-2);
}

.options {
  display: flex;
  flex: 1 1 auto;
  flex-wrap: wrap;
  padding: 1px 0 0 1px;
}

label {
  position: relative;
  display: grid;
  flex: 1 1 auto;
  place-items: center;
  min-width: var(--target);
  min-height: var(--target);
  padding: 0 var(--space-3);
  margin: -1px 0 0 -1px; /* neighbors share a border */
  border: var(--stroke) solid var(--line-strong);
  white-space: nowrap;
}

label:has(:checked) {
  z-index: 1;
  background: var(--band);
  border-color: var(--ink);
  box-shadow: inset 0 -3px 0 var(--ink);
  font-weight: 600;
}

label:has(:focus-visible) {
  z-index: 2;
  outline: 2.5px solid var(--accent);
  outline-offset: 1px;
}

input {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  cursor: pointer;
}

@container figure (width < 40rem) {
  label {
    padding-inline: var(--space-2);
  }
}
</style>

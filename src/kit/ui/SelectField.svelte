<script lang="ts" generics="T extends string">
// A labeled drop-down list, for a setting whose options do not fit in a RadioRow.
interface Props {
  label: string;
  options: readonly T[];
  value: T;
  /** Returns the text of an option. Defaults to the option itself. */
  textOf?: (option: T) => string;
  onchoose: (value: T) => void;
}
let { label, options, value, textOf = String, onchoose }: Props = $props();
</script>

<label class="ui-field">
  {label}
  <select class="control" {value} onchange={(event) => onchoose(event.currentTarget.value as T)}>
    {#each options as option (option)}<option value={option}>{textOf(option)}</option>{/each}
  </select>
</label>

<style>
label {
  white-space: nowrap;
}

/* On a phone, the list takes the rest of its row. */
@container figure (width < 40rem) {
  label {
    flex: 1 1 12rem;
  }

  select.control {
    flex: 1;
    width: 0;
    padding-inline: var(--space-1);
  }
}
</style>

<script lang="ts" generics="T extends string | number">
// A labeled menu for a setting of a run. It also lists the current value if `values` does not,
// because a share link may contain any valid value.
interface Props {
  label: string;
  values: readonly T[];
  value: T;
  format?: (value: T) => string;
  onchoose: (value: T) => void;
}
let { label, values, value, format = String, onchoose }: Props = $props();

const uid = $props.id();
const listed = $derived(values.includes(value) ? values : [...values, value]);
</script>

<span class="ui-field">
  <label for={uid}>{label}</label>
  <select
    class="control control-mono"
    id={uid}
    {value}
    onchange={({ currentTarget }) => onchoose(listed[currentTarget.selectedIndex] as T)}
  >
    {#each listed as option (option)}<option value={option}>{format(option)}</option>{/each}
  </select>
</span>

<script lang="ts">
// A labeled row of keys and values. A null value is a deletion.
interface Props {
  label: string;
  pairs: readonly (readonly [key: string, value: string | null])[];
}
let { label, pairs }: Props = $props();
</script>

<p class="ui-row ui-note">
  {label}
  {#each pairs as [key, value], index (index)}
    <span>
      <span class="field" data-field="key">{key}</span>
      <span class="field" data-field={value === null ? 'type' : 'value'}>{value ?? 'deleted'}</span>
    </span>
  {:else}
    <span>(no keys)</span>
  {/each}
</p>

<style>
p {
  row-gap: 0;
  align-content: start;
  min-height: 3.25rem;
}

.field {
  font-size: inherit;
}
</style>

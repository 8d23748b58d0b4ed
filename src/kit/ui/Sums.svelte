<script lang="ts">
// A row of labeled totals. An entry whose value is undefined is omitted.
let { sums }: { sums: Readonly<Record<string, string | number | undefined>> } = $props();
</script>

<dl class="sums">
  {#each Object.entries(sums).filter(([, value]) => value !== undefined) as [name, value] (name)}
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  {/each}
</dl>

<script lang="ts">
// The rows that a join has produced, in a column for each customer, so that repeated values line up.
import type { QueryState } from '../../query/projection.ts';

let { now }: { now: QueryState } = $props();

const names = $derived(new Set(now.joined.map(({ name }) => name)));
const summed = $derived(now.query === 'credits' ? 'credit' : 'total');
</script>

<p class="ui-small">Joined rows: order, name, {summed}</p>
<div class="joined">
  {#each names as name (name)}
    <ol data-part="joined-{name}">
      {#each now.joined.filter((row) => row.name === name) as row (row.id)}
        <li>{row.id} {name} <b>{row[summed]}</b></li>
      {/each}
    </ol>
  {/each}
</div>

<style>
.joined {
  display: grid;
  grid-template: 3lh / repeat(3, minmax(0, 1fr));
  gap: 3px;
  font-size: var(--text-min);
  text-align: center;
  white-space: nowrap;
}

li {
  background: var(--band);
  box-shadow: inset 0 -1px var(--surface);
}
</style>

<script lang="ts">
// The data of GrowthCharts.svelte as a table, loaded when the reader opens it.
import type { Point } from './projection.ts';

let { points }: { points: readonly Point[] } = $props();

const COLUMNS = [
  ['writtenBytes', 'written'],
  ['readBytes', 'read'],
  ['spaceBytes', 'on disk'],
] as const;
const SIDES = [
  ['lsm', 'LSM tree'],
  ['btree', 'B-tree'],
] as const;
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<div class="scroll" tabindex="0" role="region" aria-label="Bytes by number of operations">
  <table>
    <thead>
      <tr>
        <th scope="col">operations</th>
        {#each COLUMNS as [column, title] (column)}
          {#each SIDES as [side, name] (side)}<th scope="col">{title}, {name}</th>{/each}
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each points as point, at (at)}
        <tr>
          <th scope="row">{point.operations}</th>
          {#each COLUMNS as [column] (column)}
            {#each SIDES as [side] (side)}<td>{point[side][column]}</td>{/each}
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
.scroll {
  max-height: 14rem;
  overflow: auto;
}

table {
  font-size: var(--text-min);
}

th,
td {
  padding: 0.15rem var(--space-2);
  font-family: var(--font-mono);
  text-align: end;
}
</style>

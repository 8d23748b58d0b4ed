<script lang="ts">
// A row of cells, shared by Log and Table.
import type { Cell } from './cell.ts';

let { cells, label }: { cells: readonly Cell[]; label: string } = $props();
</script>

<ol class="ui-cells" aria-label={label}>
  {#each cells as { key, label: text, detail, concept } (key)}
    <li class={['ui-cell', { shape: concept }]} data-concept={concept} data-part={key}>
      <b>{text}</b>
      {#if detail}<span>{detail}</span>{/if}
    </li>
  {/each}
</ol>

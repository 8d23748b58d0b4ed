<script lang="ts">
// A static comparison in a page's text. All of its groups of bars share one scale.
import CostBars from './CostBars.svelte';

/** A count, or an interval on a timeline. */
type Extent = number | readonly [start: number, end: number];

interface Props {
  /** The title of each group, and the name and extent of each of its bars. */
  groups: Readonly<Record<string, Readonly<Record<string, Extent>>>>;
  decimals?: number;
}
let { groups, decimals = 1 }: Props = $props();

const max = $derived(Math.max(...Object.values(groups).flatMap(Object.values).flat()));

function barOf([name, extent]: [string, Extent]) {
  const [start, end] = typeof extent === 'number' ? [0, extent] : extent;
  return { name, start, count: end - start, part: name };
}
</script>

<div class="cost-chart not-content ui-stack ui-text" style:--name-width="7.5rem">
  {#each Object.entries(groups) as [unit, extents] (unit)}
    {const bars = $derived(Object.entries(extents).map(barOf))}
    <div><CostBars {bars} {unit} {max} {decimals} /></div>
  {/each}
</div>

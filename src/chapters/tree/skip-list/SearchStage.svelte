<script lang="ts">
// A search in a skip list, above its cost and the cost of the same search in a linked list.
import type { ComponentProps } from 'svelte';
import CostBars from '../../../kit/draw/CostBars.svelte';
import { comparisons, levelsOf, listComparisons } from './projection.ts';
import Towers from './Towers.svelte';
import { LEVELS } from './world.ts';

let { now, coins }: ComponentProps<typeof Towers> = $props();

const count = $derived(comparisons(now));
const plain = $derived(now.found === undefined ? undefined : listComparisons(now));
/** Empty levels are drawn only where the reader can raise a node into them. */
const levels = $derived(coins ? LEVELS : levelsOf(now));
</script>

<div class="ui-stack" style:--empty-levels={LEVELS - levels}>
  <Towers {now} {levels} {coins} />
  <CostBars
    unit="Comparisons"
    max={Math.max(now.nodes.length, count)}
    bars={[
      ...(levels > 1 ? [{ name: 'Skip list', count, part: 'skip-list' }] : []),
      { name: 'Linked list', count: levels > 1 ? plain : count, part: 'linked-list' },
    ]}
  />
</div>

<style>
/* Level 0 keeps its place as levels are added. A still needs no room for them. */
div:not(:global(.still *)) {
  padding-block-start: calc(var(--empty-levels) * var(--level-height, 3.25rem));
}
</style>

<script lang="ts">
// A search in a skip list, above its cost and the cost of the same search in a linked list.
import type { ComponentProps } from 'svelte';
import CostBars from '../../../kit/draw/CostBars.svelte';
import { comparisons, listComparisons } from './projection.ts';
import Towers from './Towers.svelte';

let { now, coins }: ComponentProps<typeof Towers> = $props();

const count = $derived(comparisons(now));
const plain = $derived(now.found === undefined ? undefined : listComparisons(now));
</script>

<div class="ui-stack">
  <Towers {now} {coins} />
  <CostBars
    unit="Comparisons"
    max={Math.max(now.nodes.length, count)}
    bars={[
      { name: 'Skip list', count, part: 'skip-list' },
      { name: 'Linked list', count: plain, part: 'linked-list' },
    ]}
  />
</div>

<script lang="ts">
// The wait-for graph of two transactions, with a card for each.
import type { Snippet } from 'svelte';
import type { Ring } from './graph.ts';
import type { Scene } from './scene.ts';
import WaitGraph from './WaitGraph.svelte';

interface Props {
  view: Scene;
  ring: Ring;
  card: Snippet<[transaction: number]>;
}
let { view, ring, card }: Props = $props();
</script>

<div class="stage">
  <div class="graph"><WaitGraph {view} {ring} /></div>
  {@render card(0)}
  {@render card(1)}
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 15rem));
  gap: var(--space-2);
  justify-content: center;
  align-items: center;
}

.graph {
  grid-column: 1 / -1;
}

@container figure (width >= 38rem) {
  .stage {
    grid-template-columns: 10.25rem minmax(0, 1fr) 10.25rem;
    grid-auto-flow: dense;
  }

  .graph {
    grid-column: 2;
  }
}
</style>

<script lang="ts">
// A plot of the costs of leveled compaction against the level fanout.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { againstFanout } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={againstFanout}
  question="How does the fanout affect the three costs?"
  {known}
  {worker}
/>

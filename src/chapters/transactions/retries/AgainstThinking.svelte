<script lang="ts">
// Plot: committed increments and aborted attempts, against think time.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { againstThinking } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={againstThinking}
  question="How does think time affect throughput?"
  {known}
  {worker}
/>

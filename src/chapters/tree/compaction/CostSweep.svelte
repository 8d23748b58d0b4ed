<script lang="ts">
// A plot of the costs of compaction against the number of runs allowed, or against the fanout.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { againstFanout, againstRuns } from './sweeps.ts';

let { against, known }: { against: keyof typeof PLOTS; known: readonly Values[] } = $props();

const PLOTS = {
  runs: { sweep: againstRuns, question: 'How much writing does allowing more runs save?' },
  fanout: { sweep: againstFanout, question: 'How does the fanout affect the three costs?' },
};
const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot {...PLOTS[against]} {known} {worker} />

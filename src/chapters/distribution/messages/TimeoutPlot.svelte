<script lang="ts">
// Plot: the time to detect a crash, or the rate of false suspicions, against the timeout.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { detectionTime, falseSuspicions } from './sweeps.ts';

const PLOTS = {
  detection: { sweep: detectionTime, question: 'How long does it take to detect a crash?' },
  suspicions: {
    sweep: falseSuspicions,
    question: 'How often is a healthy server suspected?',
    counting: 'log',
  },
} as const;

let { of, known }: { of: keyof typeof PLOTS; known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot {...PLOTS[of]} {known} {worker} />

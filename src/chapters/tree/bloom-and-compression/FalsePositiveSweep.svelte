<script lang="ts">
// A plot of the false positive rate against bits per key or, as a map, also the number of keys.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { falsePositiveMap, falsePositives } from './sweeps.ts';

let { known, isMap = false }: { known: readonly Values[]; isMap?: boolean } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={isMap ? falsePositiveMap : falsePositives}
  question={isMap ? 'Does the number of keys affect the rate?' : 'How often is “maybe” wrong?'}
  counting="log"
  {known}
  {worker}
/>

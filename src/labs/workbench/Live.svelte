<script lang="ts">
// The workbench's live charts. This component is loaded when the first workload starts.
import { bench } from './bench.svelte.ts';
import Facts from './Facts.svelte';
import Latency from './Latency.svelte';
import Levels from './Levels.svelte';
import { levelBars } from './levels-view.ts';
import Series from './Series.svelte';
import { panelsOf } from './series.ts';

const bars = $derived(bench.reading ? levelBars(bench.reading.properties, bench.tuning) : []);
const panels = $derived(panelsOf(bench.points));
</script>

<Facts reading={bench.reading} point={bench.points.at(-1)} />
{#if bench.reading}<Levels {bars} />{/if}
<Series {panels} />
{#if bench.reading}
  <Latency reading={bench.reading} clockStepUs={bench.opened?.clockStepUs ?? 0} />
{/if}

<script lang="ts" generics="P">
// Small charts that compare two systems over a run, one chart for each measure, with their data as
// a table. The axes span the whole run, and the lines extend to the current position.
import { axisTicks, scaleOf } from '../sweep/scale.ts';
import ChartPanel from './ChartPanel.svelte';

type Named = readonly [id: string, name: string];

interface Props {
  /** The points up to the cursor. `all` covers the whole run and sets the scales. */
  points: readonly P[];
  all: readonly P[];
  measures: readonly Named[];
  systems: readonly Named[];
  xName: string;
  xOf: (point: P) => number;
  yOf: (point: P, system: string, measure: string) => number;
  format: (value: number) => string;
  /** The accessible name of the table. */
  label: string;
}
let { points, all, measures, systems, xName, xOf, yOf, format, label }: Props = $props();

let isTableOpen = $state(false);
const last = $derived(points.at(-1));
const xMax = $derived(Math.max(1, ...all.map(xOf)));
const percentOf = (point: P) => (100 * xOf(point)) / xMax;

function chartOf(measure: string) {
  const scale = scaleOf(all.flatMap((point) => systems.map(([id]) => yOf(point, id, measure))));
  const lines = systems.map(([id, label]) => {
    const path = points.map(
      (point) => `${percentOf(point)} ${100 - 100 * scale.place(yOf(point, id, measure))}`,
    );
    return {
      label,
      last: last ? format(yOf(last, id, measure)) : '',
      path: last ? `M${path.join('L')}` : '',
    };
  });
  return { lines, ticks: axisTicks(scale, (tick) => format(tick).replace('.0', '')) };
}
</script>

<div class="charts ui-columns">
  {#each measures as [measure, title] (measure)}
    <div data-chart={measure}><ChartPanel {title} {...chartOf(measure)} /></div>
  {/each}
</div>
<details bind:open={isTableOpen}>
  <summary class="ui-field ui-note">Show as a table</summary>
  {#if isTableOpen}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <div class="scroll" tabindex="0" role="region" aria-label={label}>
      <table class="ui-table">
        <thead>
          <tr>
            <th scope="col">{xName}</th>
            {#each measures as [measure, title] (measure)}
              {#each systems as [id, name] (id)}<th scope="col">{title}, {name}</th>{/each}
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each points as point, at (at)}
            <tr>
              <th scope="row">{xOf(point)}</th>
              {#each measures as [measure] (measure)}
                {#each systems as [id] (id)}<td>{yOf(point, id, measure)}</td>{/each}
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</details>

<style>
.charts {
  --column: 14rem;
  --chart-height: 6rem;
  --scale-width: 3.4rem;
}

summary {
  text-decoration: underline;
  cursor: pointer;
}

.scroll {
  max-height: 16rem;
  overflow: auto;
}
</style>

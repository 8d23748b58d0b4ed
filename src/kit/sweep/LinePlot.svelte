<script lang="ts">
// A line chart of a sweep over one axis. Points are evenly spaced, so the x values should be too.
import { line } from 'd3';
import ChartFrame from '../draw/ChartFrame.svelte';
import ChartKey from '../draw/ChartKey.svelte';
import { isMouse, keepFocus, type PlotProps } from './plot.ts';
import { axisTicks, type Counting, scaleOf } from './scale.ts';
import type { Measure, Sweep } from './sweep.ts';

interface Props extends PlotProps {
  sweep: Sweep;
  counting: Counting;
}
let { sweep, run, selected, hrefOf, formatValue, onselect, onclick, onkeydown, counting }: Props =
  $props();

const count = $derived(sweep.x.values.length);
const numbers = $derived(
  run.values.flatMap((values) =>
    sweep.measures.flatMap(({ id }) => (values?.[id] === undefined ? [] : [values[id]])),
  ),
);
const scale = $derived(scaleOf(numbers, counting));
const unit = $derived(sweep.measures[0]!);

/** The lines are labeled at this point: the highest on its upper right, and others on their lower left. */
const labeledAt = $derived(Math.floor(count / 3));
const heights = $derived(
  sweep.measures.map(({ id }) => scale.place(run.values[labeledAt]?.[id] ?? 0)),
);

/** Formats a tick without an all-zero fraction. */
const tickText = (tick: number) => unit.show(tick).replace(/\.0+(?!\d)/, '');

/** Returns the path of a measure, with gaps where values are missing. */
function pathOf({ id }: Measure): string {
  const path = line<number | undefined>()
    .defined((value) => value !== undefined)
    .x((_, at) => at + 0.5)
    .y((value = 0) => 1 - scale.place(value));
  return path(run.values.map((values) => values?.[id])) ?? '';
}

function describe(index: number): string {
  const values = run.values[index];
  const measured = sweep.measures.map(
    (measure) => `${measure.label} ${formatValue(measure, values?.[measure.id])}`,
  );
  return `${sweep.x.label} ${formatValue(sweep.x, sweep.x.values[index])}: ${measured.join(', ')}. Open this run.`;
}
</script>

<div class="plot ui-small">
  <ChartFrame
    ticks={axisTicks(scale, tickText)}
    lines={sweep.measures.map(pathOf)}
    width={count}
    height={1}
    label="{sweep.measures.map(({ label }) => label).join(', ')} by {sweep.x.label}"
  >
    {#each sweep.x.values as value, index (value)}
      <a
        class="place ui-extent"
        href={hrefOf(index)}
        style:left="{(index / count) * 100}%"
        style:width="{100 / count}%"
        data-place={index}
        data-selected={index === selected ? '' : undefined}
        tabindex={index === selected ? 0 : -1}
        aria-label={describe(index)}
        onmousedown={keepFocus}
        onfocus={() => onselect(index)}
        onpointerenter={(event) => isMouse(event) && onselect(index)}
        onclick={(event) => onclick(event, index)}
        {onkeydown}
      >
        {#each sweep.measures as measure, line (measure.id)}
          {const at = $derived(run.values[index]?.[measure.id])}
          {#if at !== undefined}
            <span class="point" data-line={line} style:bottom="{scale.place(at) * 100}%"></span>
          {/if}
        {/each}
      </a>
    {/each}
    {#if run.values[labeledAt]}
      {#each heights as height, line (line)}
        <b
          class={['label ui-label', { above: line === heights.indexOf(Math.max(...heights)) }]}
          data-line={line}
          aria-hidden="true"
          style:left="{((labeledAt + 0.5) / count) * 100}%"
          style:bottom="{height * 100}%"
        >
          <ChartKey {line}>{sweep.measures[line]?.label}</ChartKey>
        </b>
      {/each}
    {/if}
  </ChartFrame>
  <div class="values" aria-hidden="true">
    {#each sweep.x.values as value, index (value)}
      <span class="ui-break" data-selected={index === selected ? '' : undefined}>
        {formatValue(sweep.x, value)}
      </span>
    {/each}
  </div>
  <p class="axis" aria-hidden="true">{sweep.x.label}</p>
</div>
<details class="table">
  <summary>Show as a table</summary>
  <div class="scroll">
    <table class="ledger">
      <thead>
        <tr>
          <th scope="col">{sweep.x.label}</th>
          {#each sweep.measures as measure (measure.id)}<th scope="col">{measure.label}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each sweep.x.values as value, index (value)}
          <tr>
            <th scope="row">{formatValue(sweep.x, value)}</th>
            {#each sweep.measures as measure (measure.id)}
              <td>{formatValue(measure, run.values[index]?.[measure.id])}</td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</details>

<style>
.label {
  z-index: 2;
  color: var(--tone);
  pointer-events: none;
  translate: calc(4px - 100%) calc(100% + 6px);
}

.label.above {
  translate: 4px -8px;
}

.plot {
  --chart-height: 13rem;
  --scale-width: 4.5rem;

  padding-top: var(--space-2);
}

.plot > :global(.chart) {
  border-block-end: 1px solid var(--line-strong);
}

/* Draw the lines above the highlight of the selected column. */
.plot :global(svg) {
  z-index: 1;
}

.place {
  outline-offset: -2px;
}

.place[data-selected] {
  background: var(--c-current-wash);
}

.point {
  position: absolute;
  z-index: 2;
  left: 50%;
  width: 10px;
  height: 10px;
  background: var(--tone);
  border-radius: 50%;
  translate: -50% 50%;
}

.point[data-line='1'] {
  width: 14px;
  height: 14px;
  background: none;
  border: 2.5px solid var(--tone);
  border-radius: 0;
  rotate: 45deg;
}

.point[data-line='2'] {
  width: 6px;
  height: 6px;
}

.values {
  display: flex;
  margin-inline-start: var(--scale-width);
  font-family: var(--font-mono);
}

.values span {
  flex: 1 1 0;
  min-width: 0;
  padding-top: 4px;
  text-align: center;
}

.values [data-selected] {
  font-weight: 600;
  color: var(--ink);
}

.axis {
  text-align: end;
}

/* The summary shares a line with the label of the axis. */
.table {
  margin-top: calc(-1 * var(--space-4));
}

.table summary {
  display: inline-flex;
  align-items: center;
  min-height: var(--target);
  color: var(--ink-soft);
  text-decoration: underline;
  text-underline-offset: 0.2em;
}

.scroll {
  overflow-x: auto;
}

td,
tbody th {
  font-family: var(--font-mono);
  text-align: end;
}

@container figure (width < 40rem) {
  .plot {
    --chart-height: 10rem;
    --scale-width: 3.5rem;
  }
}
</style>

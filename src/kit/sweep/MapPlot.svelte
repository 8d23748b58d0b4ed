<script lang="ts">
// A heat map of a sweep over two axes: a table whose shaded cells link to their runs.
import { isMouse, keepFocus, type PlotProps } from './plot.ts';
import { type Counting, scaleOf } from './scale.ts';
import type { Axis, Measure, Sweep } from './sweep.ts';

interface Props extends PlotProps {
  sweep: Sweep;
  y: Axis;
  measure: Measure;
  counting: Counting;
}
let {
  sweep,
  y,
  measure,
  run,
  selected,
  hrefOf,
  formatValue,
  onselect,
  onclick,
  onkeydown,
  counting,
}: Props = $props();

const columns = $derived(sweep.x.values.length);
const numbers = $derived(run.values.flatMap((values) => values?.[measure.id] ?? []));
const scale = $derived(scaleOf(numbers, counting));
/** Keeps text readable on the darkest shade. */
const TINT_PERCENT_MAX = 42;

/** The length of the longest word in any cell, which sets the column width on narrow screens. */
const lettersMax = $derived.by(() => {
  const texts = [
    ...sweep.x.values.map((value) => formatValue(sweep.x, value)),
    ...run.values.map((values) => formatValue(measure, values?.[measure.id])),
  ];
  return Math.max(...texts.flatMap((text) => text.split(' ')).map(({ length }) => length));
});

const tintOf = (value: number | undefined) =>
  value === undefined ? 0 : scale.place(value) * TINT_PERCENT_MAX;
</script>

<div class="scroll">
  <table
    style:--columns={columns}
    style:--letters={lettersMax}
    aria-label="{measure.label} by {sweep.x.label} and {y.label}"
  >
    <thead>
      <tr>
        <td class="corner">{y.label}</td>
        <th colspan={columns} scope="colgroup">{sweep.x.label}</th>
      </tr>
      <tr>
        <td></td>
        {#each sweep.x.values as value (value)}<th scope="col">
            {formatValue(sweep.x, value)}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each y.values as row, rowIndex (row)}
        <tr>
          <th scope="row">{formatValue(y, row)}</th>
          {#each sweep.x.values as column, columnIndex (column)}
            {const index = $derived(rowIndex * columns + columnIndex)}
            {const value = $derived(run.values[index]?.[measure.id])}
            <td>
              <a
                class="place"
                href={hrefOf(index)}
                style:--tint="{tintOf(value)}%"
                data-place={index}
                data-known={value === undefined ? undefined : ''}
                data-selected={index === selected ? '' : undefined}
                tabindex={index === selected ? 0 : -1}
                onmousedown={keepFocus}
                onfocus={() => onselect(index)}
                onpointerenter={(event) => isMouse(event) && onselect(index)}
                onclick={(event) => onclick(event, index)}
                {onkeydown}
              >
                {formatValue(measure, value)}
              </a>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
.scroll {
  overflow-x: auto;
}

table {
  width: 100%;
  border-collapse: separate;
  border-spacing: 2px;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  table-layout: fixed;
}

th,
td {
  padding: 0;
  border: 0;
  font-weight: 400;
  text-align: center;
  color: var(--ink-soft);
  background: none;
}

thead td,
tbody th {
  width: 5rem;
  padding-inline-end: var(--space-2);
  text-align: end;
}

.corner,
thead tr:first-child th {
  font-family: var(--font-ui);
}

.place {
  display: grid;
  place-items: center;
  min-height: 2.5rem;
  white-space: nowrap;
  color: var(--ink);
  text-decoration: none;
  background: color-mix(in oklab, var(--c-current) var(--tint), var(--surface));
  outline-offset: 1px;
}

.place:not([data-known]) {
  background: repeating-linear-gradient(-45deg, var(--line) 0 1px, transparent 1px 5px);
}

.place[data-selected] {
  outline: 2px solid var(--ink);
  outline-offset: -2px;
}

@container figure (width < 40rem) {
  thead td,
  tbody th {
    width: 3.2rem;
    white-space: normal;
  }

  tbody th,
  thead th[scope='col'],
  .place {
    white-space: normal;
  }

  thead th[scope='col'] {
    padding-inline: var(--space-1);
  }

  table {
    letter-spacing: -0.06em;
    min-width: calc(3.2rem + var(--columns) * (var(--letters) * 0.55em + 6px));
  }
}
</style>

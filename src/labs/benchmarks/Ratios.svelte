<script lang="ts">
// FerrisDB's performance relative to the best other store, for each workload. Each ratio is a dot
// on a logarithmic axis with a line at 1. The markup is a table, so it is readable without the
// dots.

import { scaleLog } from 'd3';
import Panel from '../../kit/ui/Panel.svelte';
import { type RatioRow, timesWithRange } from './views.ts';

interface Props {
  title: string;
  rows: readonly RatioRow[];
  failures: readonly string[];
}

const { title, rows, failures }: Props = $props();

const values = $derived(rows.map(({ ratio }) => ratio));
const low = $derived(Math.min(0.5, ...values));
const high = $derived(Math.max(2, ...values));
const x = $derived(scaleLog([low / 1.2, high * 1.2], [0, 100]));
const rules = $derived(
  [0.01, 0.1, 1, 10, 100, 1000].filter((at) => at >= low / 1.2 && at <= high * 1.2),
);
</script>

<Panel question={title} data-ratios>
  <!-- The roles are explicit because the phone layout removes a table's implicit roles. -->
  <!-- svelte-ignore a11y_no_redundant_roles -->
  <table class="ui-table" role="table" aria-label={title}>
    <thead>
      <!-- svelte-ignore a11y_no_redundant_roles -->
      <tr role="row">
        <th role="columnheader" scope="col">workload</th>
        <th role="columnheader" scope="col" class="ruler">
          <span class="sr-only">ratio chart</span>
          {#each rules as at (at)}<span class="at ui-mono" style:left="{x(at)}%">{at}×</span>{/each}
        </th>
        <th role="columnheader" scope="col">FerrisDB</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { name, doc, ratio, range, peer } (name)}
        <!-- svelte-ignore a11y_no_redundant_roles -->
        <tr role="row">
          <th role="rowheader" scope="row">
            <b class="ui-mono">{name}</b>
            <p class="ui-note">{doc}</p>
          </th>
          <td role="cell" class="track" aria-hidden="true">
            {#each rules as at (at)}<span
                class="rule ui-extent"
                data-one={at === 1}
                style:left="{x(at)}%"
              ></span>{/each}
            <span
              class="reach"
              style:left="{Math.min(x(1), x(ratio))}%"
              style:width="{Math.abs(x(ratio) - x(1))}%"
            ></span>
            <span class="dot" data-behind={ratio < 1} style:left="{x(ratio)}%"></span>
          </td>
          <td role="cell"><b>{timesWithRange({ ratio, range, peer })}</b> {peer}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#each failures as failure (failure)}<p><b>{failure}</b></p>{/each}
  <p class="ui-note">Filled dot: faster than the best other store. Hollow dot: slower.</p>
</Panel>

<style>
tbody th {
  width: 17rem;
}

.ruler,
.track {
  position: relative;
  width: 45%;
  padding-inline: 0;
}

.at {
  position: absolute;
  bottom: var(--space-1);
  translate: -50%;
}

.rule {
  border-inline-start: 1px solid var(--line);
}

.rule[data-one='true'] {
  border-color: var(--ink);
}

.reach {
  position: absolute;
  top: calc(50% - 2px);
  height: 4px;
  background: var(--line-strong);
}

.dot {
  position: absolute;
  top: calc(50% - 7px);
  width: 14px;
  height: 14px;
  background: var(--ink);
  border: 3px solid var(--ink);
  border-radius: 50%;
  translate: -50%;
}

.dot[data-behind='true'] {
  background: var(--surface);
}

:is(th, td):nth-child(3) {
  padding-inline-start: var(--space-6);
}

@container figure (max-width: 44rem) {
  thead {
    display: none;
  }

  tr {
    display: grid;
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }

  tbody :is(th, td:nth-child(n)) {
    width: auto;
    padding: 0;
    border: 0;
  }

  .track {
    height: 2.1em;
    margin: 1.1em 8px 0;
  }

  /* On a small screen, only the axis label for 1 fits. */
  .rule[data-one='true']::before {
    position: absolute;
    top: -0.9em;
    left: 0;
    translate: -50%;
    background: var(--surface);
    content: '1×';
  }
}
</style>

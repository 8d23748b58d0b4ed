<script lang="ts">
// FerrisDB's performance relative to the best other store, for each workload. Each ratio is a dot
// on a logarithmic axis with a line at 1. The markup is a table, so it is readable without the
// dots.
import { scaleLog } from 'd3';
import { type RatioRow, times } from './views.ts';

interface Props {
  title: string;
  rows: readonly RatioRow[];
}

const { title, rows }: Props = $props();

const values = $derived(rows.map(({ ratio }) => ratio));
const low = $derived(Math.min(0.5, ...values));
const high = $derived(Math.max(2, ...values));
const x = $derived(scaleLog([low / 1.2, high * 1.2], [0, 100]));
const rules = $derived(
  [0.01, 0.1, 1, 10, 100, 1000].filter((at) => at >= low / 1.2 && at <= high * 1.2),
);
</script>

<figure class="ratios not-content" data-ratios>
  <!-- The roles are explicit because the phone layout removes a table's implicit roles. -->
  <!-- svelte-ignore a11y_no_redundant_roles -->
  <table role="table">
    <caption>{title}</caption>
    <thead>
      <!-- svelte-ignore a11y_no_redundant_roles -->
      <tr role="row">
        <th role="columnheader" scope="col">workload</th>
        <th role="columnheader" scope="col" class="ruler">
          <span class="sr-only">ratio chart</span>
          {#each rules as at (at)}<span class="at" style:left="{x(at)}%">{at}×</span>{/each}
        </th>
        <th role="columnheader" scope="col">FerrisDB</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { name, doc, ratio, peer } (name)}
        <!-- svelte-ignore a11y_no_redundant_roles -->
        <tr role="row">
          <th role="rowheader" scope="row"><code>{name}</code><small>{doc}</small></th>
          <td role="cell" class="track" aria-hidden="true">
            {#each rules as at (at)}<span class="rule" data-one={at === 1} style:left="{x(at)}%"
              ></span>{/each}
            <span
              class="reach"
              style:left="{Math.min(x(1), x(ratio))}%"
              style:width="{Math.abs(x(ratio) - x(1))}%"
            ></span>
            <span class="dot" data-behind={ratio < 1} style:left="{x(ratio)}%"></span>
          </td>
          <td role="cell"><b>{times(ratio)}</b> {peer}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <figcaption>Filled dot: faster than the best other store. Hollow dot: slower.</figcaption>
</figure>

<style>
.ratios {
  max-width: var(--figure-full);
  margin: var(--space-8) 0;
  padding: var(--space-4);
  background: var(--surface);
  border-block: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  line-height: 1.35;
  container: ratios / inline-size;
}

table {
  width: 100%;
  border-collapse: collapse;
}

caption {
  padding-bottom: var(--space-3);
  font-family: var(--font-prose);
  font-size: var(--text-question);
  font-weight: 600;
  text-align: start;
}

:is(th, td) {
  padding: var(--space-2) var(--space-3) var(--space-2) 0;
  border-top: 1px solid var(--line);
  font-weight: 400;
  text-align: start;
  vertical-align: middle;
}

thead th {
  border: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

tbody th {
  width: 17rem;
}

small {
  display: block;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

code {
  font-family: var(--font-mono);
  font-weight: 600;
}

.ruler,
.track {
  position: relative;
  min-width: 9rem;
  padding-inline: 0;
}

.ruler {
  height: 1.5em;
}

.at {
  position: absolute;
  bottom: var(--space-1);
  translate: -50%;
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.rule {
  position: absolute;
  inset-block: 0;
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

b {
  font-weight: 700;
}

figcaption {
  margin-top: var(--space-3);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

@container ratios (max-width: 44rem) {
  thead {
    display: none;
  }

  tbody tr {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 0 var(--space-3);
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }

  tbody :is(th, td) {
    width: auto;
    padding: 0;
    border: 0;
  }

  tbody th,
  .track {
    grid-column: 1 / -1;
  }

  .track {
    height: 2.1em;
    margin-block-start: 1.1em;
    margin-inline: 8px;
  }

  tbody td:nth-child(3) {
    padding: 0;
  }

  /* On a small screen, only the axis label for 1 fits. */
  .rule[data-one='true']::before {
    position: absolute;
    top: -0.9em;
    left: 0;
    translate: -50%;
    background: var(--surface);
    font-family: var(--font-mono);
    font-size: var(--text-min);
    color: var(--ink-soft);
    content: '1×';
  }
}
</style>

<script lang="ts">
// The opening chart: FerrisDB's speed relative to the fastest other store. Each ratio is a dot on a
// logarithmic axis that is centered on 1, and each row links to the results of all stores.

import { scaleLog } from 'd3';
import Panel from '../../kit/ui/Panel.svelte';
import { type ChartGroup, times } from './views.ts';

const { groups }: { groups: readonly ChartGroup[] } = $props();

const ratios = $derived(groups.flatMap(({ rows }) => rows.map(({ ratio }) => ratio)));
const extent = $derived(1.2 * Math.max(10, ...ratios, ...ratios.map((ratio) => 1 / ratio)));
const x = $derived(scaleLog([1 / extent, extent], [0, 100]));
</script>

<Panel aria-label="Speed of FerrisDB relative to the fastest other store" data-ratios>
  <div class="chart">
    <p class="axis ui-spread"><b>← FerrisDB slower</b><b>FerrisDB faster →</b></p>
    {#each groups as { operation, rows } (operation)}
      <div class="group" role="group" aria-label={operation}>
        <b>{operation}</b>
        <div>
          {#each rows as { anchor, environment, records, ratio, peer, verdict } (anchor)}
            <a href="#{anchor}" data-verdict={verdict}>
              <span>{environment}<span class="records">, {records} records</span></span>
              <span class="track">
                <span
                  class="reach"
                  style:left="{Math.min(x(1), x(ratio))}%"
                  style:width="{Math.abs(x(ratio) - x(1))}%"
                ></span>
                <span class="dot" style:left="{x(ratio)}%"></span>
                <span class={['label', { behind: ratio < 1 }]}><b>{times(ratio)}</b> {peer}</span>
              </span>
              <span class="sr-only">{verdict}</span>
            </a>
          {/each}
        </div>
      </div>
    {/each}
    <p class="axis ui-soft" aria-hidden="true">
      {#each [0.1, 1, 10] as at (at)}<span class="ui-label" style:left="{x(at)}%">
          {at}×
        </span>{/each}
    </p>
  </div>
</Panel>

<style>
:global(.figure[data-ratios]) {
  margin-block: var(--space-3);
}

.chart {
  --operation: 3.25rem;
  --environment: 4.25rem;
  margin-block: calc(-1 * var(--space-2));
  font-size: var(--text-min);
  line-height: 1.5rem;
}

.axis {
  position: relative;
  height: 1lh;
  margin-inline-start: calc(var(--operation) + var(--environment));
  line-height: 1.125rem;
}

.group {
  display: grid;
  grid-template-columns: var(--operation) 1fr;
  box-shadow: 0 -1px var(--line);
}

a {
  --tone: var(--ink-soft);
  display: grid;
  grid-template-columns: var(--environment) 1fr;
  color: inherit;
  text-decoration-color: var(--line-strong);
  white-space: nowrap;
}

[data-verdict='win'] {
  --tone: var(--right);
}

[data-verdict='loss'] {
  --tone: var(--wrong);
}

.track {
  position: relative;
  background: linear-gradient(var(--ink), var(--ink)) center / 1px 100% no-repeat;
}

.reach,
.dot {
  position: absolute;
  inset-block: 0;
  height: 4px;
  margin-block: auto;
  background: var(--tone);
}

.dot {
  width: 12px;
  height: 12px;
  border: 2px solid var(--tone);
  border-radius: 50%;
}

.dot,
.ui-label {
  translate: -50%;
}

[data-verdict='tie'] .dot {
  background: var(--surface);
}

/* The label is on the side of the axis that the dot leaves empty. */
.label {
  position: absolute;
  inset-inline: auto calc(50% + var(--space-2));
}

.behind {
  inset-inline: calc(50% + var(--space-2)) auto;
}

.records {
  display: none;
}

@container figure (width < 22rem) {
  .chart {
    --operation: 0rem;
    margin-inline: calc(-1 * var(--space-2));
  }

  .group {
    display: block;
  }
}

@container figure (width >= 36rem) {
  .chart {
    --operation: 7rem;
    --environment: 12rem;
    font-size: var(--text-label);
  }

  .records {
    display: inline;
  }
}
</style>

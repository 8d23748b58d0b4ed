<script lang="ts">
// Latencies since the database was opened, as measured by the clients and by the engine.

import type { LatencySummary, MeasuredKind } from '../../kit/engine.ts';
import { grouped } from '../../kit/text/format.ts';
import { latencyBars } from './latency-view.ts';
import { OPERATIONS, type OperationName } from './load.ts';
import type { MeterReading } from './meters.ts';
import type { Reading } from './protocol.ts';
import { shortTime } from './sizes.ts';

const { reading, clockStepUs }: { reading: Reading; clockStepUs: number } = $props();

const CLIENT: Record<OperationName, string> = {
  put: 'batch of puts',
  get: 'get',
  scan: 'scan',
  delete: 'batch of deletes',
};
const ENGINE: Record<MeasuredKind, string> = {
  write: 'write, including queueing',
  get: 'get, 1 in 16 sampled',
  scanPage: 'scan page',
  flush: 'flush',
  compactionSlice: 'compaction slice',
};
const kinds = Object.keys(ENGINE) as MeasuredKind[];

const time = (us: number) => shortTime(us, clockStepUs);
const drawn = $derived(OPERATIONS.filter((name) => reading.totals[name].count > 0));
</script>

{#snippet row(name: string, { count, p50Us, p99Us, maxUs }: MeterReading | LatencySummary)}
  <tr>
    <th scope="row">{name}</th>
    <td class="number">{grouped(count)}</td>
    {#each [p50Us, p99Us, maxUs] as us, index (index)}<td class="number">
        {count === 0 ? '' : time(us)}
      </td>{/each}
  </tr>
{/snippet}

<div class="ui-columns">
  <div class="ui-stack">
    <table class="ui-table">
      <caption>Latency</caption>
      <thead>
        <tr>
          <th scope="col">seen by clients</th>
          {#each ['count', 'p50', 'p99', 'max'] as name (name)}<th class="number" scope="col">
              {name}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each OPERATIONS as name (name)}{@render row(CLIENT[name], reading.totals[name])}{/each}
      </tbody>
      <tbody>
        <tr>
          <th class="ui-note" scope="rowgroup" colspan="5">
            measured in the engine (properties().latencies)
          </th>
        </tr>
        {#each kinds as kind (kind)}{@render row(
            ENGINE[kind],
            reading.properties.latencies[kind],
          )}{/each}
      </tbody>
    </table>
    <p class="ui-note">
      This browser’s timer has a resolution of {shortTime(clockStepUs)}, so it can’t measure shorter
      times.
    </p>
  </div>
  <div class="ui-stack">
    {#each drawn as name (name)}
      {const bars = $derived(latencyBars(reading.totals[name].buckets, clockStepUs))}
      <div
        role="img"
        aria-label="Latency histogram for each {CLIENT[name]}: most took {bars.find(
          ({ height }) => height === 1,
        )?.label}"
      >
        <b>{CLIENT[name]}</b>
        <div class="bars">
          {#each bars as { label, height } (label)}
            <span
              style:height="{height * 100}%"
              title={label}
              data-some={height > 0 ? '' : undefined}
            ></span>
          {/each}
        </div>
        <p class="ui-spread ui-mono ui-note">
          <span>{bars[0]?.label}</span><span>{bars.at(-1)?.label}</span>
        </p>
      </div>
    {/each}
  </div>
</div>

<style>
th,
td {
  padding-inline: var(--space-1) 0;
}

td {
  white-space: nowrap;
}

.bars {
  display: flex;
  align-items: end;
  gap: 2px;
  height: 4rem;
  margin-top: var(--space-1);
  border-bottom: 1px solid var(--line-strong);
}

.bars span {
  flex: 1 1 0;
  background: var(--c-durable);
}

.bars [data-some] {
  min-height: 2px;
}
</style>

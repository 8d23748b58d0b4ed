<script lang="ts">
// Latencies since the database was opened, as measured by the clients and by the engine.
import type { LatencySummary, MeasuredKind } from '../../kit/engine.ts';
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
    <td>{count.toLocaleString('en')}</td>
    {#each [p50Us, p99Us, maxUs] as us, index (index)}<td>{count === 0 ? '' : time(us)}</td>{/each}
  </tr>
{/snippet}

<div class="latency">
  <div class="tables">
    <table>
      <caption>Latency</caption>
      <thead>
        <tr>
          <th scope="col">seen by clients</th>
          <th scope="col">count</th>
          <th scope="col">p50</th>
          <th scope="col">p99</th>
          <th scope="col">max</th>
        </tr>
      </thead>
      <tbody>
        {#each OPERATIONS as name (name)}{@render row(CLIENT[name], reading.totals[name])}{/each}
      </tbody>
      <tbody>
        <tr>
          <th scope="rowgroup" colspan="5">measured in the engine (properties().latencies)</th>
        </tr>
        {#each kinds as kind (kind)}{@render row(
            ENGINE[kind],
            reading.properties.latencies[kind],
          )}{/each}
      </tbody>
    </table>
    <p>
      This browser’s timer has a resolution of {shortTime(clockStepUs)}, so it can’t measure shorter
      times.
    </p>
  </div>
  <div class="histograms">
    {#each drawn as name (name)}
      {@const bars = latencyBars(reading.totals[name].buckets, clockStepUs)}
      <div
        class="histogram"
        role="img"
        aria-label="Latency histogram for each {CLIENT[name]}: most took {bars.find(
          ({ height }) => height === 1,
        )?.label}"
      >
        <p class="name">{CLIENT[name]}</p>
        <div class="bars">
          {#each bars as { label, height } (label)}
            <span
              style:height="{height * 100}%"
              title={label}
              data-some={height > 0 ? '' : undefined}
            ></span>
          {/each}
        </div>
        <p class="ends"><span>{bars[0]?.label}</span><span>{bars.at(-1)?.label}</span></p>
      </div>
    {/each}
  </div>
</div>

<style>
.latency {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  gap: var(--space-6);
  font-size: var(--text-label);
}

table {
  width: 100%;
  border-collapse: collapse;
}

caption {
  font-size: var(--text-ui);
  font-weight: 600;
  text-align: start;
}

:is(th, td) {
  padding: var(--space-1) 0 var(--space-1) var(--space-2);
  border-top: 1px solid var(--line);
  font-variant-numeric: tabular-nums;
  text-align: end;
}

td {
  font-family: var(--font-mono);
  white-space: nowrap;
}

th:first-child {
  padding-left: 0;
  font-weight: 600;
  text-align: start;
}

:is(thead th, th[colspan]) {
  border: 0;
  font-weight: 400;
  color: var(--ink-soft);
}

p {
  margin: var(--space-2) 0 0;
  color: var(--ink-soft);
}

.histogram .name {
  margin: 0;
  font-weight: 600;
  color: var(--ink);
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

.ends {
  display: flex;
  justify-content: space-between;
  margin: 0 0 var(--space-2);
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

@container workbench (width < 48rem) {
  .latency {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>

<script lang="ts">
// The timeline of the group commit figure: clients and disk syncs on one time axis, followed by the
// tail of the log and summary statistics.
import Log from '../../../kit/draw/Log.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import { msText } from './caption.ts';
import { latenciesOf, NOT_YET, percentile, syncsDone } from './projection.ts';
import type { GroupPlayer } from './settings.ts';
import {
  type Bar,
  clientBars,
  isCrowded,
  LANES_MAX,
  placeOf,
  syncBars,
  ticksOf,
  windowOf,
} from './timeline.ts';

let { player }: { player: GroupPlayer } = $props();

/** The number of records drawn from the tail of the log. */
const RECORDS_SHOWN = 7;
const KIND_LABELS = { records: 'sync', header: 'header', name: 'name' } as const;

const now = $derived(player.state);
const time = $derived(windowOf(now));
const crowded = $derived(isCrowded(player.stateAt(player.length)));
const bars = $derived(clientBars(now, time, crowded));
const syncs = $derived(syncBars(now, time));
const latencies = $derived(latenciesOf(now));
const current = $derived.by(() => {
  const event = player.entry?.event;
  return event && 'client' in event ? event.client : undefined;
});
const records = $derived(
  now.records.slice(-RECORDS_SHOWN).map(({ client, log, offset, size }) => ({
    key: `${log}-${offset}`,
    label: client,
    concept:
      log !== now.log || offset + size <= now.durableBytes
        ? ('durable' as const)
        : ('volatile' as const),
  })),
);
const sums = $derived({
  waiting: now.clients.length - latencies.length,
  completed: latencies.length,
  syncs: syncsDone(now),
  p50: timeText(percentile(latencies, 50)),
  p99: timeText(percentile(latencies, 99)),
});

function timeText(ticks: number | undefined): string {
  return ticks === undefined ? '–' : msText(ticks);
}

const style = ({ from, to }: Bar) => `left:${from * 100}%;width:${(to - from) * 100}%`;
</script>

<div class="time" style:--lanes={LANES_MAX}>
  <p class="ui-note">clients</p>
  <div class="clients" data-part="queue">
    {#each bars as { client, lane, queued, written } (client.id)}
      <span
        class="queued"
        style="{style(queued)};--lane:{lane}"
        data-current={client.id === current ? '' : undefined}
      ></span>
      {#if written}
        <span
          class="shape written ui-mono"
          style="{style(written)};--lane:{lane}"
          data-concept={client.answeredTicks === NOT_YET ? 'volatile' : 'durable'}
          data-current={client.id === current ? '' : undefined}
        >
          <span>
            {client.answeredTicks === NOT_YET
              ? client.id
              : ((client.answeredTicks - client.arrivedTicks) / 10).toFixed(1)}
          </span>
        </span>
      {/if}
    {/each}
  </div>
  <p class="ui-note">disk</p>
  <div class="disk" data-part="syncs newest-sync">
    {#each syncs as { sync, index, members, ...bar } (index)}
      <span
        class="shape sync ui-mono"
        style={style(bar)}
        data-concept={sync.doneTicks === NOT_YET ? 'volatile' : 'durable'}
      >
        <span>{sync.kind === 'records' ? members : KIND_LABELS[sync.kind]}</span>
      </span>
    {/each}
  </div>
  <div class="axis ui-note" aria-hidden="true">
    {#each ticksOf(time) as tick (tick)}
      <span style:left="{placeOf(time, tick) * 100}%">{tick / 10}</span>
    {/each}
  </div>
  <span class="now" style:left="{placeOf(time, now.nowTicks) * 100}%"></span>
</div>

<Log name="Log {now.log || ''}" {records} />
<div data-part="totals"><Sums {sums} /></div>
<p class="ui-note">
  Time runs left to right, in milliseconds. Thin line: queued. Dashed: in the log but
  <span class="concept" data-concept="volatile">volatile</span>. Solid:
  <span class="concept" data-concept="durable">durable</span> and acknowledged, labeled with its latency.
</p>

<style>
.time {
  --row: 1.3rem;
}

.time,
.time > div {
  position: relative;
}

.time > span,
.time > div > span {
  position: absolute;
}

.clients {
  height: calc(var(--lanes) * var(--row));
  background: repeating-linear-gradient(
    var(--band) 0 var(--row),
    transparent var(--row) calc(2 * var(--row))
  );
}

.queued,
.written {
  top: calc(var(--lane) * var(--row) + 1px);
  height: calc(var(--row) - 2px);
}

/* A dot at the arrival, and a line for the time in the queue. */
.queued {
  min-width: 6px;
  background:
    radial-gradient(circle at 3px, currentColor 3px, transparent 0),
    linear-gradient(currentColor 0 0) 0 50% / 100% 2px no-repeat;
  color: var(--ink-soft);
}

.queued[data-current] {
  color: var(--c-current);
}

.shape {
  display: grid;
  place-items: center;
  overflow: hidden;
  font-size: var(--text-min);
  line-height: 1;
  white-space: nowrap;
}

.disk {
  height: 2rem;
  background: var(--band);
}

.sync {
  inset-block: 0;
  border-inline-end-color: var(--surface);
}

.axis {
  height: 1.75rem;
}

.axis span {
  padding-inline-start: 3px;
  border-inline-start: 1px solid var(--line-strong);
}

.now {
  inset-block: 1.2rem 1.75rem;
  border-inline-start: 2px solid var(--c-current);
}

@container figure (width < 40rem) {
  .written span,
  .axis span:nth-child(even) {
    visibility: hidden;
  }
}
</style>

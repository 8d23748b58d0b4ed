<script lang="ts">
// The timeline of the group commit figure: clients and disk syncs on one time axis, followed by the
// tail of the log and summary statistics.
import LogRow from '../../../kit/draw/LogRow.svelte';
import type { Player } from '../../../kit/play/player.svelte.ts';
import { msText } from './caption.ts';
import type { GroupEvent, Machine, Rules } from './machine.ts';
import { type GroupState, latenciesOf, NOT_YET, percentile, syncsDone } from './projection.ts';
import { rerun, rulesOf } from './rerun.ts';
import type { GroupAction } from './scenario.ts';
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

interface Props {
  player: Player<Machine, GroupAction, GroupState, GroupEvent>;
  /** Hides the controls for the load and the disk, which an exercise fixes. */
  fixedLoad?: boolean;
}
let { player, fixedLoad = false }: Props = $props();

/** The number of records drawn from the tail of the log. */
const RECORDS_SHOWN = 8;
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
    offset,
    size,
    label: String(client),
    concept:
      log !== now.log || offset + size <= now.durableBytes
        ? ('durable' as const)
        : ('volatile' as const),
  })),
);
const sums = $derived([
  ['waiting', String(now.clients.filter(({ answeredTicks }) => answeredTicks === NOT_YET).length)],
  ['completed', String(latencies.length)],
  ['syncs', String(syncsDone(now))],
  ['p50', timeText(percentile(latencies, 50))],
  ['p99', timeText(percentile(latencies, 99))],
]);

function timeText(ticks: number | undefined): string {
  return ticks === undefined ? '–' : msText(ticks);
}

const style = ({ from, to }: Bar) => `left:${from * 100}%;width:${(to - from) * 100}%`;

const rules = $derived(rulesOf(player));
const load = $derived(player.run.history.actions.find((action) => action.do === 'serve'));

interface Knob {
  readonly label: string;
  readonly value: number;
  readonly values: readonly number[];
  readonly show: (value: number) => string;
  readonly set: (value: number) => void;
}
const knobs = $derived<Knob[]>([
  {
    label: 'A client every',
    value: load?.do === 'serve' ? load.everyTicks : 0,
    values: [2, 4, 6, 10, 20, 40],
    show: msText,
    set: (everyTicks: number) => change({}, everyTicks),
  },
  {
    label: 'A sync takes',
    value: rules.syncTicks,
    values: [2, 10, 20, 40, 100],
    show: msText,
    set: (syncTicks: number) => change({ syncTicks }),
  },
  {
    label: 'Max group size',
    value: rules.groupMax,
    values: [1, 2, 3, 4, 6, 8, 16, 64],
    show: String,
    set: (groupMax: number) => change({ groupMax }),
  },
  {
    label: 'Commit delay',
    value: rules.waitTicks,
    values: [0, 5, 10, 20, 30, 40, 60, 80],
    show: msText,
    set: (waitTicks: number) => change({ waitTicks }),
  },
]);
const shownKnobs = $derived(fixedLoad ? knobs.slice(2) : knobs);

/** Adds the current value to the choices, because a share link may contain any value. */
const choicesOf = ({ values, value }: Knob) =>
  values.includes(value) ? values : [...values, value].sort((a, b) => a - b);

function change(rule: Partial<Rules>, everyTicks?: number): void {
  rerun(player, rule, everyTicks);
  if (fixedLoad) player.seek(player.length);
}
</script>

<div class="knobs">
  {#each shownKnobs as knob (knob.label)}
    <label>
      <span>{knob.label}</span>
      <select
        class="control control-mono"
        value={knob.value}
        onchange={({ currentTarget }) => knob.set(Number(currentTarget.value))}
      >
        {#each choicesOf(knob) as value (value)}<option {value}>{knob.show(value)}</option>{/each}
      </select>
    </label>
  {/each}
</div>

<div class="time" style:--lanes={LANES_MAX}>
  <p class="lane-label">clients</p>
  <div class="clients">
    {#each bars as { client, lane, queued, written } (client.id)}
      <span
        class="queued"
        style="{style(queued)};--lane:{lane}"
        data-current={client.id === current ? '' : undefined}
      ></span>
      {#if written}
        <span
          class="shape written"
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
  <p class="lane-label">disk</p>
  <div class="disk">
    {#each syncs as { sync, index, members, ...bar } (index)}
      <span
        class="sync"
        style={style(bar)}
        data-done={sync.doneTicks === NOT_YET ? undefined : ''}
        data-kind={sync.kind}
      >
        <span>{sync.kind === 'records' ? members : KIND_LABELS[sync.kind]}</span>
      </span>
    {/each}
  </div>
  <div class="axis" aria-hidden="true">
    {#each ticksOf(time) as tick (tick)}
      <span style:left="{placeOf(time, tick) * 100}%">{tick / 10}</span>
    {/each}
  </div>
  <span class="now" style:left="{placeOf(time, now.nowTicks) * 100}%"></span>
</div>

<p class="lane-label">tail of log {now.log || ''}, records by client</p>
<div class="log">
  <LogRow {records} label="the tail of the log" />
</div>

<dl class="sums">
  {#each sums as [name, value] (name)}
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  {/each}
</dl>
<p class="legend">
  Time runs left to right, in milliseconds. Thin line: queued. Dashed: in the log but
  <span class="concept" data-concept="volatile">volatile</span>. Solid:
  <span class="concept" data-concept="durable">durable</span> and acknowledged, labeled with its latency.
</p>

<style>
.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
  margin-bottom: var(--space-3);
}

.knobs label {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  color: var(--ink-soft);
}

.time {
  --row: 1.3rem;
  position: relative;
}

.lane-label {
  margin: 0;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.clients {
  position: relative;
  height: calc(var(--lanes) * var(--row));
  background: repeating-linear-gradient(
    var(--band) 0 var(--row),
    transparent var(--row) calc(2 * var(--row))
  );
}

.queued,
.written {
  position: absolute;
  top: calc(var(--lane) * var(--row));
  height: var(--row);
}

.queued::before {
  position: absolute;
  inset-inline: 0;
  top: calc(50% - 1px);
  height: 2px;
  content: '';
  background: var(--ink-soft);
}

.queued[data-current]::before {
  background: var(--c-current);
}

.queued::after {
  position: absolute;
  left: -3px;
  top: calc(50% - 3px);
  width: 6px;
  height: 6px;
  content: '';
  background: var(--ink-soft);
  border-radius: 50%;
}

.written {
  z-index: 1;
  display: grid;
  place-items: center;
  height: calc(var(--row) - 2px);
  margin-top: 1px;
  overflow: hidden;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  line-height: 1;
  white-space: nowrap;
}

.disk {
  position: relative;
  height: 2rem;
  border-block: 1px solid var(--line);
}

.sync {
  position: absolute;
  inset-block: 2px;
  display: grid;
  place-items: center;
  overflow: hidden;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  background: repeating-linear-gradient(-45deg, var(--line) 0 2px, transparent 2px 6px);
  border: 1.5px solid var(--ink);
}

.sync[data-done] {
  background: var(--ink);
  border-inline-end-color: var(--ground);
  color: var(--ground);
}

.sync[data-kind='header'][data-done],
.sync[data-kind='name'][data-done] {
  color: var(--ink);
  background: var(--band);
  border-color: var(--ink);
}

.sync > span {
  padding-inline: 2px;
}

.sync:not([data-done]) > span {
  background: var(--surface);
}

.axis {
  position: relative;
  height: 1.3rem;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.axis span {
  position: absolute;
  padding-inline-start: 3px;
  border-inline-start: 1px solid var(--line-strong);
}

.now {
  position: absolute;
  top: 1.2rem;
  bottom: 1.3rem;
  width: 2px;
  margin-inline-start: -1px;
  background: var(--c-current);
  pointer-events: none;
}

.log {
  min-height: 4rem;
}

.legend {
  margin: var(--space-2) 0 0;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

@container figure (width < 40rem) {
  .knobs {
    display: grid;
    gap: var(--space-1);
  }

  .knobs label {
    justify-content: space-between;
  }

  .written span,
  .axis span:nth-child(even) {
    visibility: hidden;
  }
}
</style>

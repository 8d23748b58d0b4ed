<script lang="ts">
// The drawing of the group commit figure: writes arrive one by one and leave in shared syncs.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent } from '../../../kit/ui/format.ts';
import { P99_TICKS_MAX, SYNCS_MAX } from './check.ts';
import { aloneTicks, FLOOR_Y, funnelOf, RAIL_Y } from './funnel.ts';
import { latenciesOf, percentile, syncsDone } from './projection.ts';
import { type groupCommit, settingsIn } from './scenario.ts';
import { msText } from './world.ts';

interface Props {
  player: PlayerOf<typeof groupCommit>;
  /** Reports percentiles and the exercise's limits, in place of the longest wait. */
  showsLimits?: boolean;
}
let { player, showsLimits = false }: Props = $props();

/** Narrower syncs have no room for their write count. */
const LABELED_WIDTH_MIN = 1 / 30;

const { rules, load } = $derived(settingsIn(player.run.history.actions));
const final = $derived(player.stateAt(player.length));
/** Runs are compared on the time scale of the opening run. */
const opening = $derived(settingsIn(player.scenario.script));
const { dots, boxes, pitch, syncWidth, spanTicks } = $derived(
  funnelOf(player.state, final, aloneTicks(opening.load.clients, opening.rules.syncTicks)),
);
const isOpeningLoad = $derived(spanTicks === aloneTicks(load.clients, rules.syncTicks));
/** The time at which the same arrivals would be served with one sync per write. */
const aloneEndTicks = $derived(
  final.clients.reduce((end, { arrivedTicks }) => Math.max(end, arrivedTicks) + rules.syncTicks, 0),
);
const latencies = $derived(latenciesOf(player.state));
const paths = $derived(
  dots
    .map(
      ({ arrivedX, x, topY }) =>
        `M${arrivedX} ${RAIL_Y - 6}v12${topY === undefined ? '' : `L${x} ${topY}`}`,
    )
    .join(''),
);
const msAt = (percent: number) => msText(percentile(latencies, percent) ?? 0);
const syncs = $derived(syncsDone(player.state));
const totals = $derived(
  showsLimits
    ? {
        [`syncs (limit ${SYNCS_MAX})`]: syncs,
        p50: msAt(50),
        [`p99 (limit ${msText(P99_TICKS_MAX)})`]: msAt(99),
      }
    : {
        'writes durable': latencies.length,
        syncs,
        ...(!load.isImport && { 'longest wait': msAt(100) }),
      },
);

function partOf(writes: number, index: number): string | undefined {
  if (index === boxes.length - 1) return 'newest-sync';
  if (index === 0) return 'first-sync';
  return writes === 0 ? 'empty-sync' : undefined;
}
</script>

<p class="ui-note">
  <b>Writes</b>
  {load.isImport ? 'of one client' : 'arrive and wait while the disk is busy'}
</p>
<div
  class={['funnel', { crowded: final.clients.length >= 100 }]}
  role="img"
  aria-label="Writes per sync: {boxes.map(({ writes }) => writes).join(', ') || 'none yet'}"
  style:--floor="{FLOOR_Y}px"
  style:--rail="{RAIL_Y}px"
  style:--pitch="{pitch}px"
  style:--sync="{syncWidth * 100}cqw"
>
  <svg viewBox="0 0 1 {FLOOR_Y}" preserveAspectRatio="none"><path d={paths} /></svg>
  <span
    class="queue"
    data-part="queue"
    style:width={cssPercent((final.clients.at(-1)?.arrivedTicks ?? 0) + rules.syncTicks, spanTicks)}
  ></span>
  <span class="elapsed" data-part="syncs" style:width={cssPercent(player.state.nowTicks, spanTicks)}
  ></span>
  {#if isOpeningLoad && latencies.length === final.clients.length && final.nowTicks < spanTicks / 2}
    <p
      class="saved ui-note"
      style:left={cssPercent(final.nowTicks, spanTicks)}
      style:right={cssPercent(spanTicks - aloneEndTicks, spanTicks)}
    >
      Done in {msText(final.nowTicks)}. With one sync per write, the disk would be busy until about
      here.
    </p>
  {/if}
  {#each boxes as { x, width, height, writes, isDone }, index (index)}
    <span
      class="sync"
      data-part={partOf(writes, index)}
      data-concept={isDone ? 'durable' : 'volatile'}
      style:left={cssPercent(x)}
      style:width={cssPercent(width)}
      style:height="{height}px"
    >
      {#if width >= LABELED_WIDTH_MIN}<b class="ui-mono">{writes}</b>{/if}
    </span>
  {/each}
  {#each dots as { id, x, y, stage } (id)}
    <span class="dot" data-moves data-stage={stage} style:transform="translate({x * 100}cqw, {y}px)"
    ></span>
  {/each}
</div>
<p class="ui-spread ui-note">
  <span><b>Writes in each sync</b> ({msText(rules.syncTicks)})</span>
  <span>time → 0 to {msText(spanTicks)}</span>
</p>
<dl class="ui-spread" data-part="totals">
  {#each Object.entries(totals) as [name, value] (name)}
    <div>
      <dt class="ui-note">{name}</dt>
      <dd>{value}</dd>
    </div>
  {/each}
</dl>

<style>
.funnel {
  position: relative;
  height: calc(var(--floor) + 1.5rem);
  margin-top: var(--space-1);
  container-type: size;
  background:
    linear-gradient(var(--line-strong) 0 0) 0 var(--rail) / 100% 1px no-repeat,
    linear-gradient(var(--ink) 0 0) 0 var(--floor) / 100% 2px no-repeat;
}

.funnel > :not(svg) {
  position: absolute;
}

.queue {
  top: 0;
  height: 4rem;
}

.elapsed {
  inset-block: 0;
}

.saved {
  bottom: 1.5rem;
  margin-inline-start: var(--space-4);
  padding: var(--space-1) var(--space-2);
  border-inline-end: 2px solid var(--ink);
  text-align: end;
}

svg {
  width: 100%;
  height: var(--floor);
  overflow: visible;
}

path {
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: 1px;
}

.crowded path {
  opacity: 0.4;
}

.sync {
  bottom: 1.5rem;
  background: var(--wash);
  border: var(--stroke) solid var(--tone);
  border-bottom: 0;
  border-radius: 5px 5px 0 0;
}

.sync[data-concept='volatile'] {
  border-style: dashed dashed none;
}

.sync b {
  position: absolute;
  inset: calc(100% + 3px) -4px auto;
  text-align: center;
}

.dot {
  --dot: max(3px, min(var(--pitch) - 4px, var(--sync) - 5px));
  top: calc(var(--dot) / -2);
  left: calc(var(--dot) / -2);
  width: var(--dot);
  height: var(--dot);
  background: var(--surface);
  border: 2px solid var(--c-volatile);
  border-radius: 50%;
}

.dot[data-stage='queued'] {
  --dot: max(3px, min(var(--pitch) / 2 - 1px, var(--sync) - 2px));
}

.dot[data-stage='durable'] {
  background: var(--c-durable);
  border: 0;
}

dl {
  max-width: 26rem;
  margin-top: var(--space-3);
}

dd {
  font-family: var(--font-mono);
  font-size: 1.5rem;
  font-weight: 600;
  line-height: 1.1;
  word-spacing: -0.35em;
}

@container figure (width < 40rem) {
  .crowded .sync:nth-of-type(even) b {
    display: none;
  }
}
</style>

<script lang="ts">
// The stage of the contention figure: a timeline with a row per client and a bar per attempt, from
// its read to its commit or abort. A bar is dashed while it grows.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type Attempt, CLIENTS } from './crowd.ts';
import { busyPercent, type crowd, isSlow, partOf, queueWaitMs, WINDOW_MS } from './scenario.ts';

let { player }: { player: PlayerOf<typeof crowd> } = $props();

const { between, cursor, run } = $derived(player);
const { first, end } = $derived(run.spans.findLast((span) => span.first < cursor) ?? run.spans[0]!);
/** An attempt is traced when it ends, so those in progress come from later events. */
const attempts = $derived(
  run.entries.slice(first, end).flatMap(({ event }) => (event.type === 'client.try' ? event : [])),
);
const nowMs = $derived.by(() => {
  if (!between) return player.state.nowMs;
  const fromMs = between.step.index === 0 ? 0 : between.before.nowMs;
  return fromMs + between.progress * (between.after.nowMs - fromMs);
});
const ended = $derived(attempts.filter(({ endedMs }) => endedMs <= nowMs));
const now = $derived(between ? player.stateAt(first + 1 + ended.length) : player.state);
const startMs = $derived(Math.max(0, nowMs - WINDOW_MS));
/** Includes bars that have no width yet, so that a step can highlight them before they appear. */
const bars = $derived(
  attempts.filter((one) => one.endedMs > startMs && one.beganMs < nowMs + WINDOW_MS),
);
/** A vertical line at each commit. Atomic adds read nothing, so a commit invalidates none of them. */
const commitLines = $derived(
  ended
    .filter((one) => one.isCommitted && one.endedMs > startMs && now.setup.program !== 'add')
    .map(({ endedMs }) => `M${endedMs} 0V${CLIENTS}`)
    .join(''),
);
const conceptOf = ({ endedMs, isCommitted }: Attempt): string =>
  endedMs > nowMs ? 'volatile' : isCommitted ? 'version' : 'aborted';
</script>

<p class="ui-spread ui-note">
  <span>One row per client, one bar per attempt</span>
  {#if now.setup.longMs}<b>Top row: {now.setup.longMs} ms</b>{/if}
  {#if isSlow(now)}<b>Slow store</b>{/if}
</p>
<div class="chart" data-part="attempts">
  <svg viewBox="0 0 {WINDOW_MS} {CLIENTS}" preserveAspectRatio="none" aria-hidden="true">
    <g transform="translate({-startMs})">
      {#each bars as one (partOf(one))}
        <rect
          class="shape"
          data-part={partOf(one)}
          data-concept={conceptOf(one)}
          x={one.beganMs}
          y={one.client + 0.14}
          width={Math.max(Math.min(one.endedMs, nowMs) - one.beganMs, 0)}
          height="0.72"
        />
      {/each}
      <path d={commitLines} />
    </g>
  </svg>
</div>
<p class="ui-spread ui-note">
  <span>{startMs.toFixed(0)} ms</span>
  {#if now.setup.program !== 'add'}<span>A vertical line marks each commit</span>{/if}
  <span>{(startMs + WINDOW_MS).toFixed(0)} ms</span>
</p>
<dl class="sums" data-part="totals" data-bare>
  <div>
    <dt class="concept" data-concept="version">committed</dt>
    <dd>{now.committed}</dd>
  </div>
  <div>
    <dt class="concept" data-concept="aborted">aborted</dt>
    <dd>{now.aborted}</dd>
  </div>
  <div>
    <dt>{isSlow(now) ? 'wait in queue' : 'store busy'}</dt>
    <dd>{isSlow(now) ? `${queueWaitMs(now)} ms` : `${busyPercent(now)}%`}</dd>
  </div>
</dl>

<style>
svg {
  width: 100%;
  height: clamp(9rem, var(--stage-room, 24rem) - 10rem, min(52cqw, 18rem));
  margin-block: 6px;
  border-block: 1px solid var(--line-strong);
}

path {
  opacity: 0.5;
  stroke: var(--x-committed);
}

rect[data-concept='aborted'] {
  stroke: var(--line-strong);
  stroke-width: 1px;
}

/* An outline would be stretched with the drawing, so a highlighted bar gets a stroke instead. */
.chart svg rect:global([data-focus]) {
  outline: none;
  stroke: var(--highlight);
  stroke-width: 2px;
}

.sums div {
  flex: 1;
  flex-direction: column;
  gap: 0;
}

dd {
  font-size: 1.25rem;
}
</style>

<script lang="ts">
// A picture of the pending requests, one square each: in flight, or waiting for a connection.
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import { axisTicks, scaleOf } from '../../../kit/sweep/scale.ts';
import { RUN_MS, SLICE_MS } from './requests.ts';
import { type LoadState, p99Of, shortMs } from './scenario.ts';

interface Props {
  state: LoadState;
  /** The target for p99 latency. */
  limitMs?: number;
}
let { state: now, limitMs }: Props = $props();

/** More squares than fit in the picture. */
const SQUARES_MAX = 420;
/** The scale is the same for all runs that fit it, so that they can be compared. */
const scale = $derived(scaleOf([0, 500, ...now.ages]));
const path = $derived(
  now.ages.map((ms, i) => `${i === 0 ? 'M' : 'L'}${i + 1} ${1 - scale.place(ms)}`).join(''),
);
const p99 = $derived(p99Of(now));
</script>

<div class="ui-stack" style:--gap="var(--space-1)">
  <dl class="sums" data-part="totals">
    <div>
      <dt>completed</dt>
      <dd>{now.answers.length}</dd>
    </div>
    <div>
      <dt>rejected</dt>
      <dd>{now.refused}</dd>
    </div>
    <div>
      <dt>p99</dt>
      <dd class:ui-bad={p99 > (limitMs ?? p99)}>{shortMs(p99)}</dd>
    </div>
  </dl>
  <div class="ui-spread" data-part="connections">
    <p><b>{now.sent}</b> of {now.setup.connections} connections busy</p>
    <div class="squares" aria-hidden="true">
      {#each { length: now.setup.connections }, i}<i class:idle={i >= now.sent}></i>{/each}
    </div>
  </div>
  <div data-part="queue">
    <p>
      <b>{now.waiting}</b> in the queue{#if now.waiting > 0}; the oldest has waited <b>
          {shortMs(now.oldestMs)}
        </b>{/if}
    </p>
    <div class="squares waiting" aria-hidden="true">
      {#each { length: Math.min(now.waiting, SQUARES_MAX) }}<i></i>{/each}
    </div>
  </div>
  <div class="history ui-stack" aria-hidden="true">
    <p class="ui-note">Age of the oldest request during the {RUN_MS / 1000} seconds</p>
    <ChartFrame
      ticks={axisTicks(scale, (tick) => `${tick} ms`).filter(
        (_, i, all) => i === 0 || i === all.length - 1,
      )}
      lines={[path]}
      width={RUN_MS / SLICE_MS}
      height={1}
    />
  </div>
</div>

<style>
.sums {
  column-gap: var(--space-3);
  margin: 0;
  font-size: var(--text-label);
}

.squares {
  --square: clamp(6px, 1.2cqw, 9px);
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  align-content: start;
}

.waiting {
  --tone: var(--accent);
  height: calc(7 * (var(--square) + 2px) + 4px);
  padding: 3px;
  overflow: hidden;
  background: var(--band);
}

i {
  width: var(--square);
  height: var(--square);
  background: var(--tone, var(--s-replicated));
}

.idle {
  background: var(--line);
}

.history {
  --chart-height: 6rem;
  --scale-width: 3.5rem;
  --line-0: var(--accent);
  margin-block-start: var(--space-3);
}

/* The number above the queue is enough where there is little room. */
@container figure (width < 40rem) {
  .history {
    display: none;
  }
}
</style>

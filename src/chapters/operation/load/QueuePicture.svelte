<script lang="ts">
// A picture of the pending requests, one square each: in flight, or waiting for a connection.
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
const slices = RUN_MS / SLICE_MS;
const topMs = $derived(Math.max(100, ...now.ages));
const path = $derived(
  now.ages.map((ms, i) => `${i === 0 ? 'M' : 'L'}${i + 1} ${1 - ms / topMs}`).join(''),
);
const p99 = $derived(p99Of(now));
const sums = $derived([
  ['completed', String(now.answers.length), false],
  ['rejected', String(now.refused), false],
  ['p99', shortMs(p99), limitMs !== undefined && p99 > limitMs],
] as const);
</script>

<div class="queue">
  <dl>
    {#each sums as [name, value, isOver] (name)}
      <div data-over={isOver ? '' : undefined}>
        <dt>{name}</dt>
        <dd>{value}</dd>
      </div>
    {/each}
  </dl>
  <div class="pool">
    <p><b>{now.sent}</b> of {now.setup.connections} connections busy</p>
    <div class="squares" aria-hidden="true">
      {#each { length: now.setup.connections }, i}<i data-idle={i >= now.sent ? '' : undefined}
        ></i>{/each}
    </div>
  </div>
  <p>
    <b>{now.waiting}</b> in the queue{#if now.waiting > 0}; the oldest has waited <b>
        {shortMs(now.oldestMs)}
      </b>{/if}
  </p>
  <div class="squares waiting" aria-hidden="true">
    {#each { length: Math.min(now.waiting, SQUARES_MAX) }}<i></i>{:else}<span>
        Waiting requests appear here.
      </span>{/each}
  </div>
  <div class="history" aria-hidden="true">
    <p>Age of the oldest request</p>
    <div class="ages">
      <svg viewBox="0 0 {slices} 1" preserveAspectRatio="none"><path d={path} /></svg>
      <span>{shortMs(topMs)}</span>
    </div>
    <p class="times"><span>0 s</span><span>{RUN_MS / 1000} s</span></p>
  </div>
</div>

<style>
.queue {
  min-width: 0;
}

p {
  margin: 0;
}

dl {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  margin: 0 0 var(--space-2);
}

dl div {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
}

dt {
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-size: 1.1rem;
  font-weight: 600;
}

dd,
b {
  font-family: var(--font-mono);
  font-variant-numeric: tabular-nums;
}

[data-over] dd {
  color: var(--wrong);
}

.squares {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  align-content: start;
}

.pool {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: center;
}

.waiting {
  box-sizing: content-box;
  height: calc(10 * 11px);
  margin-block-start: var(--space-1);
  padding: 3px;
  overflow: hidden;
  background: var(--band);
}

.waiting span {
  margin: auto;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.waiting i {
  background: var(--accent);
  border-color: var(--accent);
}

i {
  display: inline-block;
  width: 9px;
  height: 9px;
  background: var(--s-replicated);
  border: 1.5px solid var(--s-replicated);
}

i[data-idle] {
  background: none;
}

.history p {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.history {
  margin-block-start: var(--space-3);
}

.ages {
  position: relative;
  height: 4rem;
  border-block: 1px solid var(--line-strong);
}

.ages svg {
  display: block;
  width: 100%;
  height: 100%;
}

.ages span {
  position: absolute;
  inset-block-start: 0;
  inset-inline-start: 0;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2px;
  vector-effect: non-scaling-stroke;
}

.times {
  display: flex;
  justify-content: space-between;
}

@container figure (width < 40rem) {
  .waiting {
    height: calc(7 * 8px);
  }

  /* The number above says enough where there is little room. */
  .history {
    display: none;
  }

  .waiting i {
    width: 6px;
    height: 6px;
  }
}
</style>

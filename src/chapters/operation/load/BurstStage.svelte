<script lang="ts">
// The stage of the burst exercise: controls for the connection and queue limits, and a scatter plot
// of each response by completion time and latency.
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { axisTicks, scaleOf } from '../../../kit/sweep/scale.ts';
import { LIMIT_MS } from './burst.ts';
import QueuePicture from './QueuePicture.svelte';
import { BURST_MS, RUN_MS } from './requests.ts';
import { CONNECTIONS, type LoadAction, type LoadScenario, QUEUES } from './scenario.ts';

let { player }: { player: PlayerOf<LoadScenario> } = $props();

const uid = $props.id();
const now = $derived(player.state);
/** From 1 ms to 1 s. */
const scale = scaleOf([1, 1000], 'log');
const ticks = axisTicks(scale, (tick) => (tick < 1000 ? `${tick} ms` : '1 s'));
const dots = $derived(
  now.answers
    .map(({ atMs, ms }) => `M${atMs.toFixed(1)} ${(1 - scale.place(ms)).toFixed(3)}h0`)
    .join(''),
);

function change(part: Partial<LoadAction>): void {
  const action: LoadAction = { do: 'run', ...now.setup, ...part };
  player.replace({ ...player.run.history, actions: [action] }, 'change limits');
  player.seek(player.length);
}

const queueText = (max: number | null) => (max === null ? 'unbounded' : String(max));
</script>

<div class="both">
  <div class="answers">
    <div class="hands">
      <span class="knob">
        <label for="{uid}-connections">Connections</label>
        <select
          class="control"
          id="{uid}-connections"
          value={now.setup.connections}
          onchange={({ currentTarget }) => change({ connections: Number(currentTarget.value) })}
        >
          {#each CONNECTIONS as count (count)}<option value={count}>{count}</option>{/each}
        </select>
      </span>
      <span class="knob">
        <label for="{uid}-queue">Queue limit</label>
        <select
          class="control"
          id="{uid}-queue"
          value={queueText(now.setup.queueMax)}
          onchange={({ currentTarget }) =>
            change({ queueMax: QUEUES[currentTarget.selectedIndex] ?? null })}
        >
          {#each QUEUES as max (max)}<option>{queueText(max)}</option>{/each}
        </select>
      </span>
    </div>
    <p class="name">Latency of each request</p>
    <ChartFrame {ticks} width={RUN_MS} height={1}>
      {#snippet background()}<rect x={BURST_MS} width={BURST_MS} height="1" />{/snippet}
      {#snippet marks()}
        <path class="limit" d="M0 {1 - scale.place(LIMIT_MS)}H{RUN_MS}" />
        <path class="dots" d={dots} />
      {/snippet}
      <span class="limit-name" style:bottom="{scale.place(LIMIT_MS) * 100}%" aria-hidden="true">
        limit: {LIMIT_MS} ms
      </span>
    </ChartFrame>
    <p class="times" aria-hidden="true">
      <span>0 s</span><span>the burst</span><span></span><span>2 s</span>
    </p>
  </div>
  <QueuePicture state={now} limitMs={LIMIT_MS} />
</div>

<style>
.both {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  gap: var(--space-8);
}

.answers {
  --chart-height: 15rem;
  --scale-width: 3.5rem;

  min-width: 0;
}

.hands {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-3);
  align-items: center;
}

p {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.name {
  margin-block: var(--space-3) var(--space-2);
}

.knob {
  display: inline-flex;
  gap: var(--space-2);
  align-items: center;
}

.limit-name {
  position: absolute;
  left: 0.25rem;
  margin-block-end: 3px;
  font-size: var(--text-min);
}

rect {
  fill: var(--band);
}

.limit {
  stroke: var(--ink);
  stroke-width: 2px;
  stroke-dasharray: 7 4;
}

.dots {
  stroke: var(--s-replicated);
  stroke-width: 4px;
  stroke-linecap: round;
}

.times {
  display: grid;
  grid-template-columns: repeat(4, 1fr);
  margin-inline-start: var(--scale-width);
}

.times :last-child {
  text-align: end;
}

@container figure (width < 40rem) {
  .both {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .answers {
    --chart-height: 9rem;
    --scale-width: 3.25rem;
  }
}
</style>

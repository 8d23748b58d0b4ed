<script lang="ts">
// The inside of a server: its term, the indexes that it applied last, and its election timer.
import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import type { ServerView } from '../run/cluster-view.ts';

let { server, atTicks }: { server: ServerView; atTicks: number } = $props();

const timeLeft = $derived.by(() => {
  if (server.timer === undefined || server.isLeader) return undefined;
  const { setMs, dueMs } = server.timer;
  return Math.max(0, (dueMs - atTicks / TICKS_PER_MS) / (dueMs - setMs));
});
</script>

<div class="inside">
  <p class:leads={server.isLeader}>
    {#if server.isLeader}<span>leader,</span>{/if}
    {server.term !== undefined ? `term ${server.term}` : server.isUp ? 'running' : 'down'}
  </p>
  <div class="log">
    {#each server.applied as { index }, place (place)}<i>{index}</i>{/each}
  </div>
  <div class="timer" style:transform="scaleX({(timeLeft ?? 0).toFixed(3)})"></div>
</div>

<style>
.inside {
  display: grid;
  align-content: space-evenly;
  height: 100%;
  padding-inline: 0.3em;
  contain: strict;
  text-align: center;
  white-space: nowrap;
}

.leads {
  font-weight: 700;
}

.log {
  display: grid;
  grid-auto-columns: minmax(0, 1fr);
  grid-auto-flow: column;
  gap: 2px;
  height: 1.2em;
  font-size: var(--text-min);
}

i {
  background: var(--x-committed);
  border-radius: 2px;
  font-style: normal;
  color: var(--on-solid);
}

.timer {
  height: 4px;
  background: var(--r-candidate);
  transform-origin: left;
  will-change: transform;
}

@container map (width <= 32rem) {
  span,
  i:nth-last-child(3) {
    display: none;
  }
}
</style>

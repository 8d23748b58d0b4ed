<script lang="ts">
// The drawing of the group commit figure: two stores, each with a queue, a page cache and a disk.
import SyncLane from '../../../kit/draw/SyncLane.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent } from '../../../kit/ui/format.ts';
import { P99_TICKS_MAX, SYNCS_MAX } from './check.ts';
import { CACHE_X, gridOf, logOf, pendingOf } from './layout.ts';
import { longestWait, NOT_YET, syncsDone } from './projection.ts';
import { type groupCommit, settingsIn } from './scenario.ts';
import { statusOf } from './story.ts';
import { GROUPED, msText } from './world.ts';

interface Props {
  player: PlayerOf<typeof groupCommit>;
  /** Adds the exercise's limits to the lower lane. */
  showsLimits?: boolean;
}
let { player, showsLimits = false }: Props = $props();

const { rules, lanes, isOff } = $derived(player.state);
const { load } = $derived(settingsIn(player.run.history.actions));
const final = $derived(player.stateAt(player.length).lanes);
const grid = $derived(gridOf(Math.max(load.clients, final[0].clients.length)));
const names = $derived(
  load.isImport
    ? ['Rows one by one', 'Rows together']
    : ['One sync each', showsLimits ? 'Your settings' : 'Group commit'],
);
</script>

<div class="lanes">
  {#each lanes as lane, node (node)}
    {const log = $derived(logOf(lane, grid))}
    {const sync = $derived(lane.syncs.find(({ doneTicks }) => doneTicks === NOT_YET))}
    {const waitTicks = $derived(longestWait(lane, player.nowTicks))}
    {const hasLimits = $derived(showsLimits && node === GROUPED)}
    <div class="store" role="group" aria-label={names[node]}>
      <p data-part="totals" data-bare>
        <strong>{names[node]}</strong>
        <span>
          <b>{syncsDone(lane)}</b>
          {syncsDone(lane) === 1 ? 'sync' : 'syncs'}{hasLimits ? ` (limit ${SYNCS_MAX})` : ''}
        </span>
        <span class="wait">
          {#if lane.check}
            <b>{lane.check.recovered}</b> recovered, <b>{lane.check.lost}</b> acknowledged writes lost
          {:else}
            {showsLimits ? 'p99' : load.isImport ? 'import time' : 'longest wait'}
            <i
              style:width={cssPercent(Math.min(waitTicks / (grid.writes * rules.syncTicks), 1) / 2)}
            ></i>
            <b>{msText(waitTicks)}</b>
            {hasLimits ? `(limit ${msText(P99_TICKS_MAX)})` : ''}
          {/if}
        </span>
      </p>
      <SyncLane
        {player}
        {isOff}
        status={statusOf(lane)}
        tiles={[...log.tiles, ...pendingOf(lane, final[node]!, log.tiles.length, grid, isOff)]}
        size={grid.size}
        cacheX={CACHE_X}
        syncSpan={sync && [sync.beganTicks, sync.beganTicks + rules.syncTicks]}
        diskNote="a frame per sync"
      >
        <b class="queue" data-part="queue" style:width="{CACHE_X - 7.5}%">Queue</b>
        {#each log.frames as { sync, at, length }, nth (nth)}
          <i
            class="frame"
            data-part={lane.syncs[sync]?.hasWrites
              ? ['first-sync', 'second-sync'][sync]
              : 'empty-sync'}
            style:translate="{at[0]}cqw {at[1]}cqh"
            style:--length={length}
          ></i>
        {/each}
      </SyncLane>
    </div>
  {/each}
</div>

<style>
.lanes {
  --note-wrap: wrap;
  display: grid;
  grid-template-rows: repeat(2, minmax(0, 1fr));
  gap: var(--space-2);
  height: min(20rem, var(--stage-room, 100rem) - 1rem);
}

.store {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  gap: 2px;
}

p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: baseline;
  font-size: var(--text-label);
  line-height: 1.2;
  white-space: nowrap;
}

strong {
  width: 7.5rem;
  font-size: var(--text-ui);
}

p b {
  font: 700 var(--text-ui) / 1.2 var(--font-mono);
}

p > span {
  min-width: 4.5rem;
}

.wait {
  flex: 1 0 20rem;
}

.wait i {
  display: inline-block;
  height: 0.7rem;
  background: var(--ink-soft);
}

.queue {
  position: absolute;
  inset: -1.55rem auto -7px 7%;
  padding: 2px var(--space-2);
  border: var(--stroke) solid var(--line-strong);
  border-inline-start: 0;
  font-size: var(--text-label);
  line-height: 1.25;
}

.frame {
  position: absolute;
  inset: calc(var(--height) * 0.06) auto auto calc(var(--width) * 0.06);
  width: calc(var(--width) * (var(--length) - 0.12));
  height: calc(var(--height) * 0.88);
  background: var(--c-durable);
  border-radius: calc(var(--width) / 6);
}
</style>

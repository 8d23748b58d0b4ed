<script lang="ts">
// The drawing of the group commit figure: two stores, each with a queue, a page cache and a disk.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent } from '../../../kit/text/format.ts';
import SyncLane from '../../../systems/store/draw/SyncLane.svelte';
import { SYNC_TICKS } from '../../../systems/store/timed-store.ts';
import { P99_TICKS_MAX, SYNCS_MAX } from './check.ts';
import { CACHE_X, gridOf, logOf, pendingOf } from './layout.ts';
import { longestWait, syncsDone } from './projection.ts';
import { type groupCommit, settingsIn } from './scenario.ts';
import { GROUPED, msText } from './world.ts';

interface Props {
  player: PlayerOf<typeof groupCommit>;
  /** Adds the exercise's limits to the lower lane. */
  showsLimits?: boolean;
}
let { player, showsLimits = false }: Props = $props();

const { lanes, isOff } = $derived(player.state);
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
    {const waitTicks = $derived(longestWait(lane, player.nowTicks))}
    {const hasLimits = $derived(showsLimits && node === GROUPED)}
    {const syncs = $derived(syncsDone(lane))}
    <SyncLane
      {player}
      {isOff}
      name={names[node]!}
      tiles={[...log.tiles, ...pendingOf(lane, final[node]!, log.tiles.length, grid)]}
      size={grid.size}
      cacheX={CACHE_X}
      syncTicks={syncs < lane.syncs.length ? lane.syncTicks : null}
      tabindex={node === GROUPED ? 0 : -1}
      note="a box per sync"
    >
      {#snippet head()}
        <strong>{names[node]}</strong>
        <span style:min-width="4.5rem">
          <b>{syncs}</b>
          {syncs === 1 ? 'sync' : 'syncs'}
          {hasLimits ? `(limit ${SYNCS_MAX})` : ''}
        </span>
        <span style:flex="1 0 18rem">
          {#if lane.check}
            <b>{lane.check.recovered}</b> recovered, <b>{lane.check.lost}</b> acknowledged writes lost
          {:else}
            {showsLimits ? 'p99' : load.isImport ? 'import time' : 'longest wait'}
            <i style:width={cssPercent(waitTicks, 2 * grid.writes * SYNC_TICKS)}></i>
            <b>{msText(waitTicks)}</b>
            {hasLimits ? `(limit ${msText(P99_TICKS_MAX)})` : ''}
          {/if}
        </span>
      {/snippet}
      <b class="queue" data-part="queue" style:width="{CACHE_X - 7.5}%">Queue</b>
      {#each log.frames as { part, at, length }, nth (nth)}
        <i
          class="frame"
          data-part={part}
          style:translate="{at[0]}cqw {at[1]}cqh"
          style:--length={length}
        ></i>
      {/each}
    </SyncLane>
  {/each}
</div>

<style>
.lanes {
  --wrap: wrap;
  --card-scale: 0.6;
  display: grid;
  grid-template-rows: repeat(2, minmax(0, 1fr));
  gap: var(--space-2);
  height: min(19.25rem, var(--stage-room, 100rem) - 1rem);
}

strong {
  width: 7.5rem;
  font-size: var(--text-ui);
}

span i {
  display: inline-block;
  max-width: 50%;
  height: 0.7rem;
  margin-inline: 0.2em;
  background: var(--c-volatile);
}

.queue {
  position: absolute;
  inset: -1.55rem auto -7px 7%;
  padding: 2px var(--space-2);
  border: var(--stroke) solid var(--line-strong);
  border-inline-start: 0;
}

.frame {
  position: absolute;
  inset: calc(var(--height) * 0.08) auto auto calc(var(--width) * 0.08);
  width: calc(var(--width) * (var(--length) - 0.16));
  height: calc(var(--height) * 0.84);
  background: var(--surface);
  border: min(2px, var(--width) / 12) solid var(--c-durable);
  border-radius: calc(var(--width) / 6);
}
</style>

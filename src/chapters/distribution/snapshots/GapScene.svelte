<script lang="ts">
// Draws the leader's log above C's, aligned by index, with the snapshot that fills C's gap.
import { letterOf } from '../../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import { plural } from '../../../kit/ui/format.ts';
import { type LogView, lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import type { Spots } from '../../../kit/worlds/raft/scene.ts';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { away, C, heal } from './scenario.ts';
import { stage } from './stages.ts';
import { catchUpOf, labelOf } from './story.ts';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

const COLUMNS_MIN = 9;
/** The width of a snapshot or a gap of any length, in entries. */
const BLOCK_WIDTH = 5;

const { source, follower, isCut, needsSnapshot, transfer } = $derived(catchUpOf(player.state));
const has = $derived(lastIndex(follower.log));
const last = $derived(Math.max(lastIndex(source.log), has));
const spots: Spots = $derived({ [source.id]: [36, 20], [C]: [36, 70] });
const columns = $derived(
  Array.from(
    { length: Math.max(COLUMNS_MIN, last) },
    (_, at) => `minmax(0, ${widthOf(at + 1)}fr)`,
  ).join(' '),
);
const span = (from: number, to: number) => `${from} / ${to + 1}`;
const range = (from: number, to: number) => (from === to ? `${from}` : `${from} to ${to}`);

/** Returns the relative width of an index's column, so that a long log still fits. */
function widthOf(index: number): number {
  const { base } = source.log;
  const shared = Math.min(base, follower.log.base);
  if (index <= shared) return BLOCK_WIDTH / shared;
  return index > has && index <= base ? BLOCK_WIDTH / (base - has) : 1;
}

const buttons: Button<ClusterAction>[] = $derived([
  isCut
    ? { label: 'Reconnect C', action: heal }
    : { label: 'Isolate C', action: away, kind: 'fault' },
  { label: 'Write x eight times', action: stage('Write x eight times', 100_000) },
]);
</script>

{#snippet cells({ base, entries }: LogView)}
  {#if base > 0}
    <p class="snapshot" data-what="snapshot" style:grid-column={span(1, base)}>
      <b>snapshot</b> replaces {range(1, base)}
    </p>
  {/if}
  {#each entries as { index, persisted } (index)}
    <p
      class="shape"
      data-concept={persisted ? 'durable' : 'volatile'}
      style:grid-column={span(index, index)}
    >
      {index}
    </p>
  {/each}
{/snippet}

<div class="gap" style:--columns={columns}>
  <Scene state={player.state} nowTicks={player.nowTicks} {spots} links={[[source.id, C]]} {labelOf}>
    <div class="row">
      <p class="name">
        <span class="node" data-node={source.id}>{letterOf(source.id)}</span>
        {source.role === 'leader' ? 'Leader’s log' : 'Log'}
      </p>
      <div class="log">{@render cells(source.log)}</div>
    </div>
    {#if isCut}<p class="cut">link cut</p>{/if}
    <div class="row follower">
      <div class="log">
        {@render cells(follower.log)}
        {#if needsSnapshot}
          <p class="missing discarded" style:grid-column={span(has + 1, source.log.base)}>
            <span
              class="fill"
              style:transform="scaleX({transfer
                ? transfer.receivedBytes / transfer.totalBytes
                : 0})"
            ></span>
            <b>{range(has + 1, source.log.base)} missing</b>
            <span>
              {transfer?.receivedBytes
                ? `${transfer.receivedBytes} of ${transfer.totalBytes} bytes`
                : `not in ${letterOf(source.id)}’s log`}
            </span>
          </p>
        {/if}
        {#each source.log.entries.filter(({ index }) => index > has) as { index } (index)}
          <p class="missing" style:grid-column={span(index, index)}>{index}</p>
        {/each}
      </div>
      <p class="name">
        <span class="node" data-node={C}>C</span>
        Follower’s log:
        <b>{has < last ? `${plural(last - has, 'entry', 'entries')} behind` : 'up to date'}</b>
      </p>
    </div>
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.gap {
  max-width: 46rem;
  margin-inline: auto;
}

p {
  margin: 0;
}

.row {
  position: absolute;
  inset: 0 0 auto;
  display: grid;
  gap: var(--space-2);
}

.follower {
  inset-block-start: 68%;
}

.name {
  display: flex;
  gap: 0.4em;
  align-items: center;
  font-size: var(--text-ui);
}

.node {
  font-size: 1em;
}

.log {
  display: grid;
  grid-template-columns: var(--columns);
  height: 4.4em;
  background: var(--surface);
}

.log p {
  position: relative;
  display: grid;
  grid-row: 1;
  place-content: center;
  margin-inline: 1px;
  overflow: hidden;
  text-align: center;
}

.snapshot {
  background: var(--c-durable-wash);
  border: 2.5px solid var(--c-durable);
  border-radius: 8px;
}

.missing {
  border: 1.5px dotted var(--ink-soft);
  color: var(--ink-soft);
}

.discarded {
  isolation: isolate;
  color: var(--ink);
  border: 2px dashed var(--c-current);
}

.fill {
  position: absolute;
  inset: 0;
  z-index: -1;
  background: color-mix(in srgb, var(--c-durable) 28%, var(--surface));
  transform-origin: left;
}

.cut {
  position: absolute;
  inset: 45% auto auto calc(36% + var(--space-3));
  font-weight: 700;
}
</style>

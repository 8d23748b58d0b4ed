<script lang="ts">
// Draws the leader's log above C's, aligned by index, with the snapshot that fills C's gap.

import Log from '../../../kit/draw/Log.svelte';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { RaftLayout } from '../../../systems/raft/draw/raft-layout.ts';
import { type Labeler, labeledView, withoutPreVotes } from '../../../systems/raft/draw/view.ts';
import { lastIndex } from '../../../systems/raft/projection/log.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import { C } from './scenario.ts';
import { catchUpOf, chunkOf } from './story.ts';

let {
  state: now,
  nowTicks,
  chunkBytes,
}: { state: RaftState; nowTicks: number; chunkBytes: number } = $props();

const COLUMNS_MIN = 9;
/** The width of a snapshot or a gap of any length, in entries. */
const BLOCK_WIDTH = 5;
/** The widths when C has both, so that the gap's label still fits a phone. */
const SHARED_WIDTHS = [4, 7] as const;

const { source, follower, isCut, needsSnapshot, transfer } = $derived(catchUpOf(now));
const has = $derived(lastIndex(follower.log));
const last = $derived(Math.max(lastIndex(source.log), has));
const layout: RaftLayout = $derived({
  spots: { [source.id]: [50, 22], [C]: [50, 82] },
  links: [[source.id, C]],
  clearance: 21,
});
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
  const [snapshot, gap] = shared > 0 && needsSnapshot ? SHARED_WIDTHS : [BLOCK_WIDTH, BLOCK_WIDTH];
  if (index <= shared) return snapshot / shared;
  return index > has && index <= base ? gap / (base - has) : 1;
}

const labelOf: Labeler = (message) => {
  if (isCut || (message.from !== C && message.to !== C)) return undefined;
  const chunk = chunkOf(message);
  if (chunk)
    return `snapshot chunk ${Math.floor(chunk.from / chunkBytes) + 1} of ${Math.ceil(chunk.total / chunkBytes)}`;
  if (message.name === 'snapshot-reply') return transfer ? 'chunk received' : 'received';
  const wanted = /try (\d+)/.exec(message.note)?.[1];
  if (wanted) return `need entry ${wanted}`;
  if (message.name === 'heartbeat' && has < last && !transfer) return 'heartbeat';
  const entries = message.name === 'append' ? /entr\w+ [\d.]+/.exec(message.note) : null;
  return entries?.[0].replace('..', ' to ');
};
</script>

{#snippet cells({ id, log: { base, entries, commitIndex } }: NodeView)}
  {#if base > 0}
    <p class="snapshot" data-part="snapshot-{id}" style:grid-column={span(1, base)}>
      <b>snapshot</b> of {range(1, base)}
    </p>
  {/if}
  {#each entries as { index, persisted } (index)}
    <p
      class="shape"
      data-concept={persisted ? (index <= commitIndex ? 'committed' : 'durable') : 'volatile'}
      style:grid-column={span(index, index)}
    >
      {index}
    </p>
  {/each}
{/snippet}

{#snippet gap()}
  {#if needsSnapshot}
    <p
      class="discarded"
      data-part="gap"
      style:grid-column={span(has + 1, source.log.base)}
      style:--filled={transfer && cssPercent(transfer.receivedBytes, transfer.totalBytes)}
    >
      {#if transfer?.receivedBytes}
        <b>snapshot arriving</b> {transfer.receivedBytes} of {transfer.totalBytes} bytes
      {:else}
        <b>{range(has + 1, source.log.base)} missing</b> not in {letterOf(source.id)}’s log
      {/if}
    </p>
  {/if}
  {#each source.log.entries.filter(({ index }) => index > has) as { index } (index)}
    <p class="missing" style:grid-column={span(index, index)}>{index}</p>
  {/each}
{/snippet}

<div class="gap ui-narrow" style:--columns={columns}>
  <RaftCluster
    view={labeledView(withoutPreVotes(now), labelOf)}
    {nowTicks}
    {layout}
    hasTimers={false}
  >
    {#snippet inside({ id })}
      <Log>
        <div class="cells">
          {@render cells(id === C ? follower : source)}
          {#if id === C}{@render gap()}{/if}
        </div>
      </Log>
    {/snippet}
    <p class="lag">
      {#if isCut}<b class="ui-bad">link cut</b>{/if}
      <span>
        C is {has < last ? `${plural(last - has, 'entry', 'entries')} behind` : 'up to date'}
      </span>
    </p>
  </RaftCluster>
</div>

<style>
.gap {
  --scene-height: 18rem;
  --scene-height-wide: 18rem;
  --server-width: 100%;
  --server-height: 34%;
}

.cells {
  display: grid;
  grid-template-columns: var(--columns);
  gap: 2px;
  width: calc(100cqw - 4.6em);
  height: 3.4em;
}

.cells p {
  display: grid;
  grid-row: 1;
  place-content: center;
  overflow: hidden;
  line-height: 1.1;
}

.snapshot {
  background: var(--c-durable-wash);
  border: 2.5px solid var(--c-durable);
  border-radius: 8px;
}

.missing,
.discarded {
  border: 1.5px dotted var(--ink-soft);
}

.discarded {
  background: linear-gradient(90deg, var(--c-durable-wash) var(--filled, 0%), transparent 0);
}

.lag {
  inset: 52% 0 auto auto;
  display: grid;
  justify-items: end;
  translate: 0 -50%;
}
</style>

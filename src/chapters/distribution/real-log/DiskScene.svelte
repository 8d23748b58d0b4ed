<script lang="ts">
// Draws the inside of server B: its state in memory and on disk, and the response that it holds
// back until the two agree.
import Medium from '../../../kit/draw/Medium.svelte';
import RaftCluster from '../../../kit/draw/RaftCluster.svelte';
import { type Labeler, labeledView } from '../../../kit/draw/raft/view.ts';
import type { RaftLayout } from '../../../kit/draw/raft-layout.ts';
import { plural } from '../../../kit/ui/format.ts';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { SavedView } from '../../../kit/worlds/projections/cluster-node.ts';
import { confirmsEntries, voteLabel } from '../../../kit/worlds/raft/scene.ts';
import { A, B, C } from './scenario.ts';
import { heldBy, isRecovering, voterIn } from './story.ts';

let { state: now, nowTicks }: { state: ClusterState; nowTicks: number } = $props();

const LAYOUT: RaftLayout = {
  spots: { [A]: [12, 14], [B]: [50, 76], [C]: [88, 14] },
  ports: { [B]: [50, 56] },
  sizes: { [B]: ['100%', '48%'] },
  links: [
    [A, B],
    [A, C],
    [B, C],
  ],
};

const labelOf: Labeler = (message, state) => {
  if (message.from !== B && message.to !== B) return undefined;
  if (message.name === 'append') return 'entry';
  return confirmsEntries(message, state) ? 'stored' : voteLabel(message);
};

const voter = $derived(voterIn(now));
const held = $derived(heldBy(voter));
</script>

{#snippet record(
  { term, vote, lastIndex }: SavedView,
  concept: 'volatile' | 'durable',
  leader = '',
)}
  <p class="record shape" data-concept={concept}>
    <b>{vote ? `voted for ${letterOf(vote)}` : 'no vote'}</b>
    <span>term {term}, {plural(lastIndex, 'entry', 'entries')}</span>
    <span>{leader}</span>
  </p>
{/snippet}

<div class="voter ui-narrow">
  <RaftCluster view={labeledView(now, labelOf)} {nowTicks} layout={LAYOUT} hasTimers={false}>
    {#snippet inside({ id, machine, role })}
      {#if id === B}
        <div class="inside">
          <Medium kind="memory" isOff={voter.machine === 'down'}>
            {#if isRecovering(voter)}
              <p class="record">reading the disk…</p>
            {:else}
              {@render record(
                { ...voter, lastIndex: lastIndex(voter.log) },
                'volatile',
                `leader: ${voter.leader ? letterOf(voter.leader) : 'unknown'}`,
              )}
            {/if}
          </Medium>
          <p class={['sync', { running: held }]}>sync<b>→</b>{held ? 'running' : 'idle'}</p>
          <Medium kind="disk">{@render record(voter.saved, 'durable')}</Medium>
        </div>
      {:else if machine === 'down'}
        down
      {:else}
        {const vote = $derived(role === 'follower' && now.nodes[id - 1]?.vote)}
        {vote ? `voted for ${letterOf(vote)}` : role}
      {/if}
    {/snippet}
    {#if held}
      <p class="held">
        not sent yet
        <b>{held === 'vote' ? `vote for ${letterOf(voter.vote)}` : 'stored'}</b>
      </p>
    {/if}
  </RaftCluster>
</div>

<style>
.voter {
  --scene-height: 18.75rem;
  --scene-height-wide: 19rem;
  --server-height: 4.2em;

  max-width: 36rem;
}

.inside {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 4.2em minmax(0, 1fr);
  align-items: center;
  width: calc(100cqw - 2 * var(--space-2));
}

.record,
.sync,
.held {
  display: grid;
  justify-items: center;
}

.record {
  box-sizing: content-box;
  align-content: center;
  height: 3lh;
  padding-block: var(--space-1);
}

.sync b {
  font-size: 1.6em;
}

.running {
  font-weight: 700;
  color: var(--c-current);
}

/* The response waits where its flight will start. */
.held {
  inset: auto auto 50% 50%;
  translate: -50%;
}

.held b {
  padding: 1px 6px;
  background: var(--c-current-wash);
  border: 2px dashed var(--c-current);
  border-radius: 1em;
}

/* A phone has no room for the note of the erased memory. */
@container figure (width < 40rem) {
  .inside :global(.ui-note) {
    display: none;
  }
}
</style>

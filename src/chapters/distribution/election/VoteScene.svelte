<script lang="ts">
// Draws an election: five servers with their timers, the votes in flight, and the candidate's count.

import type { Snippet } from 'svelte';
import { majority } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { Selection } from '../../../systems/raft/draw/selection.ts';
import Tally from '../../../systems/raft/draw/Tally.svelte';
import TermTape from '../../../systems/raft/draw/TermTape.svelte';
import { type Labeler, labeledView } from '../../../systems/raft/draw/view.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { voteLabel } from '../../../systems/raft/scene.ts';
import { candidatesOf } from '../../../systems/raft/situation.ts';
import { statusOf, votersOf } from './story.ts';

interface Props {
  state: RaftState;
  nowTicks: number;
  /** Shows the outcomes of the latest terms instead of the count. */
  hasTape?: boolean;
  selected?: Selection | undefined;
  /** If set, each server is a button. */
  onselect?: (selection: Selection | undefined) => void;
  /** Absolutely positioned content above the ring. */
  children?: Snippet;
}
let { state: now, nowTicks, hasTape = false, selected, onselect, children }: Props = $props();

/** For this long, one of a new leader's heartbeats has a label. The others are dots. */
const LABELED_TICKS = ms(400);

/** Split votes have too many messages to label. */
const labelOf: Labeler = (message, { terms, nodes }) => {
  if (hasTape) return '';
  if (message.isReply || message.kind === 'election') return voteLabel(message);
  const electedAtTicks = terms.findLast(({ leader }) => leader)?.leaderFromTicks ?? 0;
  const follower = nodes.find(({ id, machine }) => id !== message.from && machine === 'up');
  const isNew = message.sentAtTicks < electedAtTicks + LABELED_TICKS;
  return isNew && message.to === follower?.id ? 'heartbeat' : '';
};

const view = $derived(labeledView(now, labelOf));
const servers = $derived(
  view.servers.map((one) => ({ ...one, label: one.term ? `term ${one.term}` : undefined })),
);
const favorite = $derived(
  leadersOf(now)[0] ?? candidatesOf(now).toSorted((a, b) => b.votes - a.votes)[0],
);
</script>

{#if !hasTape}
  <Tally
    label={favorite
      ? `Term ${favorite.term}: votes for ${letterOf(favorite.id)}`
      : 'No candidate yet'}
    counted={favorite ? votersOf(now, favorite) : []}
    needed={majority(now.nodes.length)}
  />
{/if}
<div class="ui-row">
  <div class="ring">
    <RaftCluster view={{ ...view, servers }} {nowTicks} {selected} {onselect}>
      {#snippet inside({ id })}{statusOf(now, now.nodes[id - 1] as NodeView)}{/snippet}
      {#if now.nodes[0]?.timer}<p class="hint">election timer →</p>{/if}
      {#if onselect && now.network.severed.length === 0}<p class="hint right">
          ← select any server
        </p>{/if}
      {@render children?.()}
    </RaftCluster>
  </div>
  {#if hasTape}<div class="terms">
      <TermTape terms={now.terms} nodes={now.nodes} shown={4} />
    </div>{/if}
</div>

<style>
.ring {
  --link: var(--line);
  --server-width: 6.7em;
  --server-height: 4.2em;
  --scene-height-wide: clamp(16rem, var(--stage-room, 100rem) - 2.75rem, 21rem);

  flex: 1 1 22rem;
  max-width: 34rem;
  margin-inline: auto;
}

.ring:has(+ .terms) {
  --scene-height: 14.5rem;

  margin-inline: var(--space-1);
}

.ring :global(.message:not([data-kind='election'])) {
  --m: var(--ink-soft);
}

/* Leaves room for a term with two digits. */
.ring :global(span + .vents) {
  margin-inline-start: -0.35em;
  background: none;
}

.terms {
  flex: 1 1 14rem;
  min-width: 0;
}

.terms :global(.votes) {
  display: none;
}

.hint {
  inset: 17% calc(50% + 3.75em) auto auto;
  translate: 0 -50%;
  color: var(--ink-soft);
}

.right {
  inset-inline: calc(50% + 3.75em) auto;
  white-space: nowrap;
}
</style>

<script lang="ts">
// A panel that describes the selected server or message and offers its actions.
import type { Selection } from '../../draw/cluster-selection.ts';
import { letterOf, msText, nodeText } from '../../draw/nodes.ts';
import { type ClusterState, nodeOf } from '../projections/cluster.ts';
import type { ClusterAction } from './actions.ts';
import Offers from './Offers.svelte';
import { buttonsFor } from './picked.ts';

interface Props {
  state: ClusterState;
  selected: Selection | undefined;
  forTicks: number;
  act: (action: ClusterAction) => void;
  /** Whether the reader can partition the cluster by drawing a line across it. */
  canCut?: boolean;
}
let { state: cluster, selected, forTicks, act, canCut = false }: Props = $props();

const node = $derived(selected?.kind === 'node' ? nodeOf(cluster, selected.id) : undefined);
const message = $derived(
  selected?.kind === 'message'
    ? cluster.network.messages.find(({ id }) => id === selected.id)
    : undefined,
);
const buttons = $derived(buttonsFor(cluster, selected, forTicks));
const fate = $derived(
  message?.fate === 'flying'
    ? `arrives at ${msText(message.arrivesAtTicks)}`
    : message?.fate === 'delivered'
      ? `arrived at ${msText(message.endedAtTicks ?? 0)}`
      : `lost: ${message?.reason}`,
);
</script>

<div class="picked">
  {#if node}
    <p>
      <span class="node" data-node={node.id}>{letterOf(node.id)}</span>
      {nodeText(node).slice(10)}.{#if node.leader && node.leader !== node.id}{' '}It follows {letterOf(
          node.leader,
        )}.{/if}
    </p>
  {:else if message}
    <p>
      <b>{message.name}</b>
      {letterOf(message.from)} to {letterOf(message.to)}{message.note ? `: ${message.note}` : ''}.
      Sent at
      {msText(message.sentAtTicks)}, {fate}.
    </p>
  {:else}
    <p class="advice">
      Select a server or a message to act on it.{#if canCut}{' '}Draw a line across the ring to
        partition the network.{/if}
    </p>
  {/if}
  <Offers {buttons} {act} />
</div>

<style>
.picked {
  min-height: 6.5rem;
  padding-block-start: var(--space-2);
  border-block-start: 1px solid var(--line);
  font-size: var(--text-ui);
}

p {
  margin: 0 0 var(--space-2);
}

.advice {
  color: var(--ink-soft);
}
</style>

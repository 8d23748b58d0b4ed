<script lang="ts">
// A panel that describes the selected server or message and offers its actions.

import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { letterOf, msText } from '../../../kit/text/nodes.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import type { RaftAction } from '../actions.ts';
import { nodeText } from '../labels.ts';
import { nodeOf, type RaftState } from '../projection/state.ts';
import type { Selection } from './selection.ts';
import { buttonsFor } from './selection-buttons.ts';

interface Props {
  player: AnyPlayer;
  state: RaftState;
  selected: Selection | undefined;
  forTicks: number;
  act: (action: RaftAction) => void;
  /** Shown while nothing is selected. */
  advice?: string;
}
let {
  player,
  state: cluster,
  selected,
  forTicks,
  act,
  advice = 'Select a server or a message to act on it.',
}: Props = $props();

const node = $derived(selected?.kind === 'node' ? nodeOf(cluster, selected.id) : undefined);
const message = $derived(
  selected?.kind === 'message'
    ? cluster.network.messages.find(({ id }) => id === selected.id)
    : undefined,
);
const buttons = $derived(
  buttonsFor(cluster, selected, forTicks).map((one) => ({ ...one, action: () => act(one.action) })),
);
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
    <p class="ui-note">{advice}</p>
  {/if}
  {#if buttons.length > 0}<Actions {player} {buttons} isSecondary />{/if}
</div>

<style>
.picked {
  min-height: 6.5rem;
  padding-block-start: var(--space-2);
  border-block-start: 1px solid var(--line);
}

/* A sheet (beside.css) has no room for the panel until something is selected. */
:global([data-sheet]) .picked:has(> .ui-note) {
  display: none;
}
</style>

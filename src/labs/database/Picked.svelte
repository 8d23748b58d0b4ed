<script lang="ts">
// A panel that describes the selected node or message and lists its actions.
import type { Snippet } from 'svelte';
import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { letterOf } from '../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import Actions from '../../kit/ui/Actions.svelte';
import SelectField from '../../kit/ui/SelectField.svelte';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import { nodeOf } from '../../kit/worlds/projections/cluster.ts';
import { buttonsOf, FOR_TICKS, messageSentence, nodeSentence } from './picked.ts';

interface Props {
  player: PlayerOf<DatabaseScenario>;
  selected: Selection | undefined;
  act: (action: DatabaseAction) => void;
  /** A one-sentence hint about the other available actions. */
  children: Snippet;
}
let { player, selected, act, children }: Props = $props();

const { cluster } = $derived(player.state);
const node = $derived(selected?.kind === 'node' ? nodeOf(cluster, selected.id) : undefined);
const message = $derived(
  selected?.kind === 'message'
    ? cluster.network.messages.find(({ id }) => id === selected.id)
    : undefined,
);
const buttons = $derived(
  buttonsOf(player.state, selected).map((one) => ({ ...one, action: () => act(one.action) })),
);
const peers = $derived([
  ...cluster.nodes.filter((one) => one.machine !== 'off' && one !== node).map(({ id }) => id),
  ...cluster.clients,
]);
let wanted = $state(0);
const peer = $derived(peers.includes(wanted) ? wanted : (peers[0] ?? 0));
const isCut = $derived(cluster.network.severed.some(([a, b]) => a === node?.id && b === peer));
</script>

<div class="picked ui-stack">
  {#if node}
    <p><b>{letterOf(node.id)}</b> {nodeSentence(player.state, node)}</p>
  {:else if message}
    <p><b>{message.name}</b>, {messageSentence(message)}</p>
  {/if}
  {#if buttons.length > 0}<Actions {player} {buttons} isSecondary />{/if}
  {#if node}
    <div class="ui-row">
      <SelectField
        label="Its link to"
        options={peers}
        value={peer}
        textOf={letterOf}
        onchoose={(id) => (wanted = id)}
      />
      <button
        class="action"
        type="button"
        data-kind={isCut ? undefined : 'fault'}
        onclick={() =>
          act({ do: 'link', between: [node.id, peer], isCut: !isCut, forTicks: FOR_TICKS })}
      >
        {isCut ? 'Reconnect' : 'Cut'}
      </button>
    </div>
  {/if}
  <p class="ui-note">{@render children()}</p>
</div>

<style>
.picked {
  min-height: 11rem;
}
</style>

<script lang="ts">
// A panel that describes the selected node or message and offers its actions.
import type { Snippet } from 'svelte';
import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { letterOf } from '../../kit/draw/nodes.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseState } from '../../kit/worlds/database/state.ts';
import { nodeOf } from '../../kit/worlds/projections/cluster.ts';
import Offers from '../../kit/worlds/raft/Offers.svelte';
import { buttonsOf, messageSentence, nodeSentence } from './picked.ts';

interface Props {
  state: DatabaseState;
  selected: Selection | undefined;
  forTicks: number;
  act: (action: DatabaseAction) => void;
  /** A one-sentence hint about the other available actions. */
  children: Snippet;
}
let { state: database, selected, forTicks, act, children }: Props = $props();

const uid = $props.id();

const node = $derived(
  selected?.kind === 'node' ? nodeOf(database.cluster, selected.id) : undefined,
);
const message = $derived(
  selected?.kind === 'message'
    ? database.cluster.network.messages.find(({ id }) => id === selected.id)
    : undefined,
);
const buttons = $derived(buttonsOf(database, selected, forTicks));
const others = $derived([
  ...database.cluster.nodes
    .filter((one) => one.machine !== 'off' && one !== node)
    .map(({ id }) => id),
  ...database.cluster.clients,
]);
let other = $state(0);
const to = $derived(others.includes(other) ? other : (others[0] ?? 0));
const isWhole = $derived(database.cluster.network.severed.length === 0);
const isCut = $derived(
  database.cluster.network.severed.some(([a, b]) => a === node?.id && b === to),
);
</script>

<div class="picked">
  {#if node}
    <p><b>{letterOf(node.id)}</b> {nodeSentence(database, node)}</p>
  {:else if message}
    <p><b>{message.name}</b>, {messageSentence(message)}</p>
  {/if}
  <Offers {buttons} {act} />
  <div class="links">
    {#if node}
      <label for="{uid}-link">Its link to</label>
      <select
        id="{uid}-link"
        value={to}
        onchange={({ currentTarget }) => (other = Number(currentTarget.value))}
      >
        {#each others as id (id)}<option value={id}>{letterOf(id)}</option>{/each}
      </select>
      <button
        class="action"
        type="button"
        data-kind={isCut ? undefined : 'fault'}
        onclick={() => act({ do: 'link', between: [node.id, to], isCut: !isCut, forTicks })}
      >
        {isCut ? 'Reconnect' : 'Cut'}
      </button>
    {/if}
    <button
      class="action"
      type="button"
      disabled={isWhole}
      title={isWhole ? 'No link is cut.' : undefined}
      onclick={() => act({ do: 'heal', forTicks })}
    >
      Heal the network
    </button>
  </div>
  <p class="advice">{@render children()}</p>
</div>

<style>
.picked {
  min-height: 11rem;
  font-size: var(--text-ui);
}

p {
  margin: 0 0 var(--space-2);
}

.advice {
  color: var(--ink-soft);
}

.links {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  margin-block: var(--space-2);
}

.links .action {
  padding-inline: var(--space-3);
}

.links .action[data-kind='fault'] {
  padding-inline-start: 1.4rem;
}

select {
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
}
</style>

<script lang="ts">
// The buttons of a server's menu: its power and its cables.

import { nodeName } from '../../judge/explain-text.ts';
import type { ClusterView } from '../run/cluster-view.ts';
import type { Action } from '../run/setup.ts';

interface Props {
  node: number;
  view: ClusterView;
  act: (action: Action) => void;
}
let { node, view, act }: Props = $props();

let isChoosingCable = $state(false);

const isUp = $derived(view.servers[node - 1]?.isUp ?? false);
const peers = $derived([...view.servers, ...view.clients].filter(({ id }) => id !== node));
const cutPeers = $derived(view.severed.flatMap(([from, to]) => (from === node ? [to] : [])));
</script>

{#snippet button(label: string, isFault: boolean, onclick: () => void)}
  <button class="action" type="button" data-kind={isFault ? 'fault' : undefined} {onclick}>
    {label}
  </button>
{/snippet}

{#if isChoosingCable}
  <div {@attach (cables) => cables.querySelector('button')?.focus({ preventScroll: true })}>
    {#each peers as { id } (id)}
      {@const isCut = cutPeers.includes(id)}
      {@render button(`${isCut ? 'Reconnect' : 'Cut from'} ${nodeName(id)}`, !isCut, () =>
        act({ do: 'link', between: [node, id], isCut: !isCut }),
      )}
    {/each}
  </div>
{:else}
  {@render button(isUp ? 'Pull the plug' : 'Start it', isUp, () =>
    act({ do: isUp ? 'crash' : 'start', node }),
  )}
  {@render button(
    cutPeers.length > 0 ? 'Cables…' : 'Cut a cable…',
    true,
    () => (isChoosingCable = true),
  )}
  {@render button('Isolate from the other servers', true, () => act({ do: 'isolate', node }))}
{/if}

<style>
div {
  display: contents;
}
</style>

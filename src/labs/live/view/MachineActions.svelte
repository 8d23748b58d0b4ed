<script lang="ts">
// The buttons of a server's menu: its power, its disk, its cables, and a look inside.

import { machineName } from '../../../kit/draw/cluster/names.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import { leadersOf, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import { hasSlowDisk, slowDisk } from './faults.ts';

interface Props {
  node: number;
  state: DatabaseState;
  act: (...actions: DatabaseAction[]) => void;
  onzoom: () => void;
}
let { node, state: database, act, onzoom }: Props = $props();

let isChoosingCable = $state(false);

const view = $derived(nodeOf(database.cluster, node) as NodeView);
const severed = $derived(database.cluster.network.severed);
const isCut = (peer: number): boolean =>
  severed.some((link) => link.includes(node) && link.includes(peer));

/** A storage server's cable to the leader comes first, because it is the one in use. */
function peersOf(): number[] {
  const coordinators = database.coordinators.map((one) => one.node);
  if (coordinators.includes(node))
    return [...coordinators.filter((id) => id !== node), ...database.cluster.clients];
  const leader = leadersOf(database.cluster)[0]?.id;
  return coordinators.sort((a, b) => Number(b === leader) - Number(a === leader));
}
let peers: readonly number[] = $state.raw([]);

function chooseCable(): void {
  peers = peersOf();
  isChoosingCable = true;
}
</script>

{#snippet button(label: string, isFault: boolean, onclick: () => void, takesFocus = false)}
  <button
    class="action"
    type="button"
    data-kind={isFault ? 'fault' : undefined}
    {onclick}
    {@attach (element) => void (takesFocus && element.focus({ preventScroll: true }))}
  >
    {label}
  </button>
{/snippet}

{#if isChoosingCable}
  {#each peers as peer, place (peer)}
    {@const label = `${isCut(peer) ? 'Reconnect' : 'Cut from'} ${machineName(peer)}`}
    {@const toggle = () => act({ do: 'link', between: [node, peer], isCut: !isCut(peer) })}
    {@render button(label, !isCut(peer), toggle, place === 0)}
  {/each}
{:else}
  {@const isDown = view.machine === 'down'}
  {@const isSlow = hasSlowDisk(view)}
  {@render button(isDown ? 'Start it' : 'Pull the plug', !isDown, () =>
    act({ do: isDown ? 'restart' : 'crash', node }),
  )}
  {@render button(isSlow ? 'Repair the disk' : 'Slow the disk', !isSlow, () =>
    act(isSlow ? { do: 'disk', node, fault: 'well' } : slowDisk(node)),
  )}
  {@render button(
    severed.some((link) => link.includes(node)) ? 'Cables…' : 'Cut a cable…',
    true,
    chooseCable,
  )}
  {@render button('Look inside', false, onzoom)}
{/if}

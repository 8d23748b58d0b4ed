<script lang="ts">
// The cluster map with direct manipulation: a menu for each server, cables that can be cut, and
// replicas that can be moved or split.

import { accountRanges } from '../../../kit/draw/cluster/balances.ts';
import ClusterMap from '../../../kit/draw/cluster/ClusterMap.svelte';
import { accountName, machineName } from '../../../kit/draw/cluster/names.ts';
import type { ReplicaName } from '../../../kit/draw/cluster/Replicas.svelte';
import Menu from '../../../kit/ui/Menu.svelte';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { DatabaseState, TransactionName } from '../../../kit/worlds/database/state.ts';
import type { Frame } from '../run/live-run.ts';
import type { LiveSetup } from '../run/setup.ts';
import { unusedSpares } from './faults.ts';
import MachineActions from './MachineActions.svelte';

interface Props {
  frame: Frame;
  /** The state of the machines, which may be slightly older than the frame. */
  state: DatabaseState;
  setup: LiveSetup;
  showsHousekeeping: boolean;
  isStill: boolean;
  isPlaying: boolean;
  act: (...actions: DatabaseAction[]) => void;
  onzoom: (node: number) => void;
  onfollow: (transaction: TransactionName) => void;
}
let {
  frame,
  state: database,
  setup,
  showsHousekeeping,
  isStill,
  isPlaying,
  act,
  onzoom,
  onfollow,
}: Props = $props();

const SPLITS_MAX = 6;

let root: HTMLElement;
let selected: number | undefined = $state();
let picked: ReplicaName | undefined = $state.raw();

const storage = $derived.by(() => {
  const unused = unusedSpares(database, setup);
  return database.storage.map(({ node }) => node).filter((node) => !unused.includes(node));
});
const pickedRange = $derived(
  picked &&
    accountRanges(database.ranges, Object.keys(database.accounts)).find(
      ({ start }) => start === picked?.start,
    ),
);

/** Closes the menu, and returns the focus to the machine that it belongs to. */
function close(): void {
  const node = selected ?? picked?.node;
  if (root.contains(document.activeElement))
    root.querySelector<HTMLElement>(`[data-machine="${node}"]`)?.focus({ preventScroll: true });
  selected = undefined;
  picked = undefined;
}

function actAndClose(...actions: DatabaseAction[]): void {
  act(...actions);
  close();
}

/** The request comes from a client that can reach every server, if there is one. */
function administer(command: Extract<DatabaseAction, { do: 'command' }>['command']): void {
  const { clients, network } = database.cluster;
  const connected = clients.find((id) => !network.severed.some((link) => link.includes(id)));
  actAndClose({ do: 'command', node: connected ?? clients[0] ?? 0, command });
}

function onselect(node: number): void {
  selected = node === selected ? undefined : node;
  picked = undefined;
}

function onpick(replica: ReplicaName | undefined): void {
  selected = undefined;
  picked = replica;
}

function onplace(to: number): void {
  if (picked)
    administer({ admin: 'move', key: pickedRange?.keys[0] ?? picked.start, from: picked.node, to });
}

function onpointerdown({ target }: PointerEvent): void {
  if ((target as Element).closest?.('.menu, .machine')) return;
  selected = undefined;
  picked = undefined;
}
</script>

<svelte:window {onpointerdown} />

<!-- svelte-ignore a11y_no_static_element_interactions (only hears Escape from the controls inside) -->
<div bind:this={root} onkeydown={({ key }) => key === 'Escape' && close()}>
  <ClusterMap
    state={database}
    traffic={frame.state}
    nowTicks={frame.atTicks}
    transfers={frame.transfers}
    hidesFaults={setup.hidesFaults ?? false}
    oncable={(between, isCut) => act({ do: 'link', between, isCut })}
    reusesElements={isPlaying}
    {storage}
    {showsHousekeeping}
    {isStill}
    {selected}
    {picked}
    {onselect}
    {onpick}
    {onplace}
    {onfollow}
  >
    {#snippet menu(place)}
      {#if selected !== undefined}
        {@const node = selected}
        {#key node}
          <Menu
            title="{place.tier === 'storage' ? 'Storage server' : 'Coordinator'} {machineName(
              node,
            )}"
            {place}
            takesFocus
            onclose={close}
          >
            <MachineActions {node} state={database} act={actAndClose} onzoom={() => onzoom(node)} />
          </Menu>
        {/key}
      {:else if pickedRange}
        <Menu
          title="Move {pickedRange.name} to an empty slot{pickedRange.keys.length > 1
            ? ', or split the range'
            : ''}"
          {place}
          takesFocus={false}
          onclose={close}
        >
          {#each pickedRange.keys.slice(1, SPLITS_MAX + 1) as at (at)}
            <button class="action" type="button" onclick={() => administer({ admin: 'split', at })}>
              Split before {accountName(at)}
            </button>
          {/each}
        </Menu>
      {/if}
    {/snippet}
  </ClusterMap>
</div>

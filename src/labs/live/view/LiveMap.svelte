<script lang="ts">
// The cluster map with direct manipulation: a menu for each server, cables that can be cut, and
// replicas that can be moved or split.

import { accountName, machineName } from '../../../kit/text/names.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import { accountRanges } from '../../../systems/database/draw/balances.ts';
import ClusterMap from '../../../systems/database/draw/ClusterMap.svelte';
import Menu, {
  cablesItem,
  type MenuItem,
  powerItem,
} from '../../../systems/database/draw/Menu.svelte';
import type { ReplicaName } from '../../../systems/database/draw/Replicas.svelte';
import type { DatabaseState, TransactionName } from '../../../systems/database/state.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf } from '../../../systems/raft/projection/state.ts';
import type { Frame } from '../run/live-run.ts';
import type { LiveSetup } from '../run/setup.ts';
import { hasSlowDisk, slowDisk, unusedSpares } from './faults.ts';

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

let openMenu: ReturnType<typeof Menu> | undefined = $state();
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

const splits = $derived(
  (pickedRange?.keys.slice(1, SPLITS_MAX + 1) ?? []).map((at) => ({
    label: `Split before ${accountName(at)}`,
    choice: () => administer({ admin: 'split', at }),
  })),
);

function itemsOf(node: number): MenuItem[] {
  const view = nodeOf(database.cluster, node) as NodeView;
  const [isUp, isSlow] = [view.machine !== 'down', hasSlowDisk(view)];
  const cables = peersOf(node).map((peer) => {
    const isCut = database.cluster.network.severed.some(
      (link) => link.includes(node) && link.includes(peer),
    );
    const toggle = () => act({ do: 'link', between: [node, peer], isCut: !isCut });
    return { name: machineName(peer), isCut, toggle };
  });
  return [
    powerItem(isUp, () => act({ do: isUp ? 'crash' : 'restart', node })),
    {
      label: isSlow ? 'Repair the disk' : 'Slow the disk',
      isFault: !isSlow,
      choice: () => act(isSlow ? { do: 'disk', node, fault: 'well' } : slowDisk(node)),
    },
    cablesItem(cables),
    { label: 'Look inside', choice: () => onzoom(node) },
  ];
}

/** A storage server's cable to the leader comes first, because it is the one in use. */
function peersOf(node: number): number[] {
  const coordinators = database.coordinators.map((one) => one.node);
  if (coordinators.includes(node))
    return [...coordinators.filter((id) => id !== node), ...database.cluster.clients];
  const leader = leadersOf(database.cluster)[0]?.id;
  return coordinators.sort((a, b) => Number(b === leader) - Number(a === leader));
}

/** The request comes from a client that can reach every server, if there is one. */
function administer(command: Extract<DatabaseAction, { do: 'command' }>['command']): void {
  const { clients, network } = database.cluster;
  const connected = clients.find((id) => !network.severed.some((link) => link.includes(id)));
  act({ do: 'command', node: connected ?? clients[0] ?? 0, command });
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
  openMenu?.close();
}
</script>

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
    {const onclose = $derived(() => onpick(undefined))}
    {#if selected !== undefined}
      {const kind = $derived(place.tier === 'storage' ? 'Storage server' : 'Coordinator')}
      {#key selected}
        <Menu
          title="{kind} {machineName(selected)}"
          node={selected}
          {place}
          items={itemsOf(selected)}
          {onclose}
        />
      {/key}
    {:else if picked && pickedRange}
      <Menu
        title="Move {pickedRange.name} to an empty slot{splits.length > 0
          ? ', or split the range'
          : ''}"
        node={picked.node}
        {place}
        items={splits}
        takesFocus={false}
        {onclose}
        bind:this={openMenu}
      />
    {/if}
  {/snippet}
</ClusterMap>

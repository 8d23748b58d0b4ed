<script lang="ts">
// The cluster map of a challenge. It shows what each server really holds, and makes moves from the
// servers' menus and from the cables.

import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import ClusterMap from '../../systems/database/draw/ClusterMap.svelte';
import type { Cargo } from '../../systems/database/draw/cargo.ts';
import type { Place } from '../../systems/database/draw/layout.ts';
import Menu, {
  cablesItem,
  type MenuItem,
  powerItem,
} from '../../systems/database/draw/Menu.svelte';
import type { MessageView } from '../../systems/raft/projection/network.ts';
import { peersOf } from './bank.ts';
import CustomerLaptop from './CustomerLaptop.svelte';
import Holdings from './Holdings.svelte';
import { holdingsText } from './holdings-text.ts';
import { AMOUNTS, accountOf, type Move, NODES, nameOf, OWNERS } from './moves.ts';
import type { BankScenario } from './scenario.ts';
import { isClockStopped, isCut, isDown, isIsolated, leaderFor } from './state.ts';

interface Props {
  player: PlayerOf<BankScenario>;
  /** Absent for a replay, which accepts no moves. */
  onmove?: (move: Move) => void;
}
let { player, onmove }: Props = $props();

let selected: number | undefined = $state();

const bank = $derived(player.state);
const controls = $derived(
  onmove === undefined
    ? {}
    : {
        selected,
        menu,
        onselect: (node: number) => (selected = node === selected ? undefined : node),
        oncable: ([from, to]: readonly [number, number], isCut: boolean) =>
          onmove({ do: 'cable', from, to, isCut }),
      },
);

/** The map's own labels rely on a log that never loses an entry. */
function amendCargo({ name, note, to }: MessageView, cargo: Cargo): Cargo {
  if (name === 'decided' && NODES.clients.includes(to))
    return note.startsWith('done')
      ? { kind: 'committed', label: 'OK' }
      : { kind: 'aborted', label: 'abort' };
  const amount = AMOUNTS.get(accountOf(cargo.transaction?.client ?? 0));
  return amount === undefined ? cargo : { ...cargo, label: `$${amount}` };
}

function itemsOf(node: number): MenuItem[] {
  const item = (label: string, move: Move, isFault = true): MenuItem => ({
    label,
    isFault,
    choice: () => onmove?.(move),
  });
  const isUp = !isDown(bank, node);
  const isStorage = NODES.storage.includes(node);
  const isStopped = isClockStopped(bank, node);
  const cables = [...peersOf(node), ...(isStorage ? [] : NODES.clients)].map((peer) => {
    const [from, to] = [Math.min(node, peer), Math.max(node, peer)];
    const toggle = () => onmove?.({ do: 'cable', from, to, isCut: !isCut(bank, node, peer) });
    return { name: nameOf(peer), isCut: isCut(bank, node, peer), toggle };
  });
  const flips = OWNERS.map((owner, account) =>
    item(`In ${owner}’s balance`, { do: 'flip', node, account }),
  );
  const clock = item(
    isStopped ? 'Restart its clock' : 'Stop its clock',
    { do: 'clock', node, isStopped: !isStopped },
    !isStopped,
  );
  return [
    powerItem(isUp, () => onmove?.({ do: isUp ? 'unplug' : 'start', node })),
    ...(isIsolated(bank, node) ? [] : [item('Isolate it', { do: 'isolate', node })]),
    cablesItem(cables),
    ...(isUp ? [isStorage ? { label: 'Flip a bit…', isFault: true, choice: flips } : clock] : []),
  ];
}
</script>

{#snippet menu(place: Place)}
  {#key selected}
    <Menu
      title="{place.tier === 'storage' ? 'Storage server' : 'Coordinator'} {nameOf(selected ?? 0)}"
      node={selected ?? 0}
      {place}
      items={itemsOf(selected ?? 0)}
      onclose={() => (selected = undefined)}
    />
  {/key}
{/snippet}

{#snippet holdings(node: number)}<Holdings {bank} {node} />{/snippet}

<div class="bank-map ui-narrow">
  <ClusterMap
    state={bank.database}
    nowTicks={player.nowTicks}
    inside={holdings}
    insideCoordinator={holdings}
    killed={bank.killed}
    leaderOf={(laptop) => leaderFor(bank, laptop)}
    detailsOf={(node) => holdingsText(bank, node)}
    isShort
    {amendCargo}
    {nameOf}
    {...controls}
  >
    {#snippet client(node)}<CustomerLaptop {bank} account={accountOf(node)} />{/snippet}
  </ClusterMap>
</div>

<style>
/* A long menu extends below the map, and must cover the caption. */
.bank-map:has(:global(.menu)) {
  z-index: 4;
}

.bank-map {
  position: relative;
}
</style>

<script lang="ts">
// The reader's cluster, with a menu of faults for the selected server.

import Menu, {
  cablesItem,
  type MenuItem,
  powerItem,
} from '../../../../systems/database/draw/Menu.svelte';
import RaftCluster from '../../../../systems/raft/draw/RaftCluster.svelte';
import { ringLayout } from '../../../../systems/raft/draw/raft-layout.ts';
import type { Link } from '../../../../systems/raft/draw/raft-view.ts';
import { nodeName } from '../../judge/explain/text.ts';
import type { ClusterView } from '../run/cluster-view.ts';
import { type Action, CLIENTS } from '../run/setup.ts';
import { raftViewOf } from './raft-view.ts';

interface Props {
  view: ClusterView;
  atTicks: number;
  /** Also labels heartbeats and acknowledgments, which are otherwise dots. */
  labelsAll: boolean;
  isStill: boolean;
  act: (action: Action) => void;
}
let { view, atTicks, labelsAll, isStill, act }: Props = $props();

let selected: number | undefined = $state();

const serverCount = $derived(view.servers.length);
const ring = $derived(
  ringLayout(
    Array.from({ length: serverCount }, (_, at) => at + 1),
    CLIENTS,
  ),
);
/**
 * A client's cable is drawn if it is cut, or leads to the leader of three servers. In a larger ring,
 * it would pass behind another server and seem to end there.
 */
const clientLinks = $derived(
  CLIENTS.flatMap((client) =>
    view.servers
      .filter(
        ({ id }) =>
          (id === view.leader && serverCount <= 3) ||
          view.severed.some(([from, to]) => from === client && to === id),
      )
      .map(({ id }): Link => [id, client]),
  ),
);

function itemsOf(node: number): MenuItem[] {
  const isUp = view.servers[node - 1]?.isUp ?? false;
  const peers = [...view.servers, ...view.clients].filter(({ id }) => id !== node);
  const cables = peers.map(({ id }) => {
    const isCut = view.severed.some(([from, to]) => from === node && to === id);
    const toggle = () => act({ do: 'link', between: [node, id], isCut: !isCut });
    return { name: nodeName(id), isCut, toggle };
  });
  const isolate = () => act({ do: 'isolate', node });
  return [
    powerItem(isUp, () => act({ do: isUp ? 'crash' : 'start', node })),
    cablesItem(cables),
    { label: 'Isolate from the other servers', isFault: true, choice: isolate },
  ];
}
</script>

<div class={['machine-map', { 'is-crowded': serverCount > 3, 'has-menu': selected !== undefined }]}>
  <RaftCluster
    view={raftViewOf(view, labelsAll)}
    nowTicks={atTicks}
    layout={{ ...ring, links: [...clientLinks, ...ring.links] }}
    {isStill}
    selected={selected === undefined ? undefined : { kind: 'node', id: selected }}
    onselect={(selection) => (selected = selection?.id)}
    onlink={(between, isCut) => act({ do: 'link', between, isCut })}
  >
    {#snippet inside({ id, status })}
      {status}
      <div class="applied ui-equal">
        {#each view.servers[id - 1]?.applied ?? [] as { index }, place (place)}<i>{index}</i>{/each}
      </div>
    {/snippet}
  </RaftCluster>
  {#if selected !== undefined}
    {const [x, y] = $derived(ring.spots[selected] ?? [0, 0])}
    {#key selected}
      <Menu
        title="Server {selected}"
        node={selected}
        place={{ tier: 'coordinators', x }}
        items={itemsOf(selected)}
        onclose={() => (selected = undefined)}
        --menu-top="calc({y}% + 1.75rem)"
      />
    {/key}
  {/if}
</div>

<style>
.machine-map {
  --server-width: clamp(4.4rem, 22cqw, 8.5rem);
  --client-width: min(25cqw, 9.5rem);
  --client-height: 4em;
  --scene-height: 21rem;
  --scene-height-wide: 23rem;

  padding-block-end: var(--space-3);
}

/* The names of the reader's messages are long enough to hide a server of a larger ring. */
.is-crowded {
  --label-layer: 0;
}

/* The menu may extend over the caption. */
.has-menu {
  z-index: 1;
}

.applied {
  gap: 2px;
  width: calc(var(--server-width) - 12px);
  height: 1.2em;
  font-size: var(--text-min);
}

i {
  background: var(--x-committed);
  border-radius: 2px;
  font-style: normal;
  color: var(--on-solid);
}

@container figure (width < 40rem) {
  i:nth-last-child(3) {
    display: none;
  }
}
</style>

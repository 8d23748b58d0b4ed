<script lang="ts">
// Draws one write: the waiting client, the leader and its followers, and each server's copy.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { FIRST_CLIENT, majority } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import SceneServer from '../../../kit/worlds/raft/SceneServer.svelte';
import type { Spots } from '../../../kit/worlds/raft/scene.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { copyOn, labelOf, latestWrite } from './story.ts';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

const WHERE = { none: 'no copy', volatile: 'in memory', durable: 'on disk' } as const;

const now = $derived(player.state);
const write = $derived(latestWrite(now));
/** The server drawn on top: the leader, or the last server that led. */
const head = $derived(
  leadersOf(now)[0]?.id ?? now.terms.findLast(({ leader }) => leader)?.leader ?? 3,
);
const followers = $derived([1, 2, 3, 4, 5].filter((id) => id !== head));
const spots: Spots = $derived({
  [FIRST_CLIENT]: [12, 20],
  [head]: [62, 20],
  ...Object.fromEntries(followers.map((id, at) => [id, [12.5 + 25 * at, 75]])),
});
const links = $derived([FIRST_CLIENT, ...followers].map((id) => [head, id] as const));

const status = $derived.by(() => {
  if (!write) return 'idle';
  const { outcome } = write.operation;
  return outcome === 'open' ? 'waiting' : outcome === 'ok' ? 'done' : 'gave up';
});

const value = $derived(String(now.operations.length + 1));
const victim = $derived(now.nodes.findLast(({ id, machine }) => id !== head && machine === 'up'));
const down = $derived(now.nodes.find(({ machine }) => machine === 'down'));
const buttons: Button<ClusterAction>[] = $derived([
  {
    label: `Put x = ${value}`,
    action: { do: 'put', client: FIRST_CLIENT, key: 'x', value, forTicks: 120_000 },
  },
  {
    label: 'Crash a follower',
    // Brief, so that the reader can crash several followers during one write.
    action: { do: 'crash', node: victim?.id ?? 0, forTicks: 50_000 },
    kind: 'fault',
    unavailable: victim ? undefined : 'All followers are down.',
  },
  {
    label: down ? `Restart ${letterOf(down.id)}` : 'Restart',
    action: { do: 'restart', node: down?.id ?? 0, forTicks: 600_000 },
    unavailable: down ? undefined : 'All servers are up.',
  },
]);
</script>

<Tally
  label="Confirmed copies"
  counted={write?.confirmed ?? []}
  needed={majority(now.nodes.length)}
/>
<div class="copies">
  <Scene state={now} nowTicks={player.nowTicks} {spots} {links} {labelOf}>
    <p class="client" data-status={status}>Client<b>{status}</b></p>
    {#each now.nodes as node (node.id)}
      {@const copy = copyOn(node, write?.entry)}
      <SceneServer {node} spot={spots[node.id]} side={node.id === head ? 'right' : 'below'}>
        {#if node.id === head}<b>{node.machine === 'down' ? 'down' : node.role}</b>{/if}
        <span
          class="copy"
          class:shape={copy !== 'none'}
          data-concept={copy === 'none' ? undefined : copy}
        >
          {copy === 'none' ? '' : write?.text}
        </span>
        {node.machine === 'down' && node.id !== head ? 'down' : WHERE[copy]}
      </SceneServer>
    {/each}
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.copies {
  --scene-height: 17.5rem;

  max-width: 44rem;
  margin-inline: auto;
}

.client {
  position: absolute;
  inset: 20% auto auto 12%;
  display: grid;
  width: 4.8em;
  margin: 0;
  padding-block: var(--space-2);
  translate: -50% -50%;
  background: var(--surface);
  border: 2px solid var(--ink);
  text-align: center;
}

[data-status='waiting'] {
  background: var(--accent-wash);
  border-color: var(--c-current);
}

[data-status='done'] {
  background: var(--s-committed);
  border-color: var(--s-committed);
  color: var(--on-solid);
}

.copy {
  display: grid;
  place-items: center;
  box-sizing: border-box;
  width: 4.4em;
  height: 1.7em;
  font-family: var(--font-mono);
}

.copy:not(.shape) {
  border: 1px solid var(--line-strong);
}
</style>

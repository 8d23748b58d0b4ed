<script lang="ts">
// Draws C's heartbeats traveling to A and B, and what each of them concludes.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import { nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import SceneServer from '../../../kit/worlds/raft/SceneServer.svelte';
import { type Labeler, listText, type Spots } from '../../../kit/worlds/raft/scene.ts';
import { labelMessages } from './actions.ts';
import { serverActions } from './lines.ts';
import Monitor from './Monitor.svelte';
import type { MessagesScenario } from './scenario.ts';
import { C, conditionOf, suspectsOf } from './story.ts';

let { player }: { player: PlayerOf<MessagesScenario> } = $props();

const SPOTS: Spots = { 1: [24, 50], 2: [76, 50], [C]: [50, 9] };
const LINKS = [
  [1, C],
  [2, C],
] as const;
const labelOf: Labeler = ({ from }) => (from === C ? 'heartbeat' : undefined);

const now = $derived(player.state);
const buttons: Button[] = $derived(
  serverActions(nodeOf(now.cluster, C) as NodeView).map(({ action, isFault, unavailable }) => ({
    label: labelMessages(action),
    action,
    kind: isFault ? 'fault' : undefined,
    unavailable,
  })),
);
</script>

<div class="pulse">
  <Scene state={now.cluster} nowTicks={player.nowTicks} spots={SPOTS} links={LINKS} {labelOf}>
    {#each now.cluster.nodes as node (node.id)}
      {@const suspects = suspectsOf(now, node.id)}
      <SceneServer {node} spot={SPOTS[node.id]} side={node.id === 1 ? 'left' : 'right'}>
        {#if node.id === C}
          Actually <b>{conditionOf(node)}</b>
          {#if suspects.length > 0}<br />suspects {listText(suspects)}{/if}
        {:else if conditionOf(node) !== 'healthy'}
          {conditionOf(node)}
        {/if}
      </SceneServer>
    {/each}
    <div class="monitors">
      {#each [1, 2] as by (by)}<Monitor state={now} nowTicks={player.nowTicks} {by} />{/each}
    </div>
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.pulse {
  --scene-height: 19rem;

  max-width: 44rem;
  margin-inline: auto;
}

.monitors {
  position: absolute;
  inset: calc(50% + 26px) 0 auto;
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 4%;
}
</style>

<script lang="ts">
// Figure: C's heartbeats stop, and its peers can't tell why.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import { serverButtons } from './lines.ts';
import PulseScene from './PulseScene.svelte';
import { messages } from './scenario.ts';
import { C } from './story.ts';
</script>

<Figure
  scenario={messages}
  question="If C goes silent, has it crashed?"
  stageLabel="Heartbeats"
  stageHeight="20rem"
  tabs={[{ id: 'space-time', label: 'Space-time', body: spaceTime }]}
  actions={({ state, buttons }, tab) =>
    tab === 'stage' ? serverButtons(nodeOf(state.cluster, C) as NodeView) : buttons}
  source={false}
>
  {#snippet stage({ state, nowTicks })}<PulseScene {state} {nowTicks} />{/snippet}
</Figure>

{#snippet spaceTime(player: PlayerOf<typeof messages>)}
  <Lazy load={() => import('./Stage.svelte')} props={{ player }} />
{/snippet}

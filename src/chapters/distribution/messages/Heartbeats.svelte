<script lang="ts">
// Figure: C's heartbeats stop, and its peers can't tell why.
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import Details from '../../../kit/worlds/raft/Details.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import PulseScene from './PulseScene.svelte';
import { messages } from './scenario.ts';
import { narration } from './story.ts';

const player = new NarratedPlayer(messages, narration);
</script>

<Figure
  scenario={messages}
  {player}
  question="C is silent. Has it crashed?"
  stageLabel="Heartbeats"
  stageHeight="23rem"
  tabs={[{ id: 'space-time', label: 'Space-time', body: spaceTime }]}
  actions="none"
  source={false}
>
  {#snippet stage()}<PulseScene {player} />{/snippet}
</Figure>

{#snippet spaceTime()}
  <Details {player}><Lazy load={() => import('./Stage.svelte')} props={{ player }} /></Details>
{/snippet}

<script lang="ts" module>
// Figure: a cluster grows from three servers to five.
import { prepare } from '../../../kit/play/history.ts';
import { membership } from './scenario.ts';

await prepare(membership);
</script>

<script lang="ts">
import TermTape from '../../../kit/draw/TermTape.svelte';
import Beliefs from './Beliefs.svelte';
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import QuorumScene from './QuorumScene.svelte';
import { narration } from './story.ts';

const player = new NarratedPlayer(membership, narration);
</script>

<ClusterFigure
  scenario={membership}
  {player}
  openingLabel="Majorities"
  question="Three servers become five. Which majority counts?"
>
  {#snippet opening()}<QuorumScene {player} />{/snippet}
  {#snippet beside()}
    <Beliefs state={player.state} />
    <TermTape terms={player.state.terms} nodes={player.state.nodes} shown={3} />
  {/snippet}
</ClusterFigure>

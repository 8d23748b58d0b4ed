<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../kit/play/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/draw/raft/ClusterFigure.svelte';
import { buttonsOf } from './story.ts';
import VoteScene from './VoteScene.svelte';
</script>

<ClusterFigure
  scenario={election}
  openingLabel="Votes"
  openingButtons={buttonsOf}
  question="How do five servers choose a leader?"
  storyPresses={3}
>
  {#snippet opening(player)}<VoteScene state={player.state} nowTicks={player.nowTicks} />{/snippet}
</ClusterFigure>

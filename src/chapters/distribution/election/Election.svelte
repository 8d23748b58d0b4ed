<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../kit/play/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import VoteScene from './VoteScene.svelte';
import { narration } from './story.ts';

const player = new NarratedPlayer(election, narration);
</script>

<ClusterFigure
  scenario={election}
  {player}
  openingLabel="Votes"
  question="How do five servers choose a leader?"
>
  {#snippet opening()}<VoteScene {player} />{/snippet}
</ClusterFigure>

<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../kit/play/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import VoteScene from './VoteScene.svelte';

const player = new Player(election);
</script>

<ClusterFigure
  scenario={election}
  {player}
  openingLabel="Votes"
  question="How do five servers choose a leader?"
>
  {#snippet opening()}<VoteScene {player} />{/snippet}
</ClusterFigure>

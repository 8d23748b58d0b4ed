<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../kit/play/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import RaftFigure from '../../../systems/raft/draw/RaftFigure.svelte';
import ServerMenu from '../../../systems/raft/draw/ServerMenu.svelte';
import { ElectionPlayer } from './player.svelte.ts';
import { buttonsOf, serverButtons } from './story.ts';
import VoteScene from './VoteScene.svelte';

const player = new ElectionPlayer(election);
</script>

<RaftFigure
  scenario={election}
  {player}
  openingLabel="Votes"
  openingButtons={buttonsOf}
  question="How do five servers choose a leader?"
  storyPresses={3}
  stopsAtEvents={player.isEndless}
>
  {#snippet opening()}
    <ServerMenu {player} buttonsOf={serverButtons}>
      {#snippet drawing(selecting)}
        <VoteScene state={player.state} nowTicks={player.nowTicks} {...selecting} />
      {/snippet}
    </ServerMenu>
  {/snippet}
</RaftFigure>

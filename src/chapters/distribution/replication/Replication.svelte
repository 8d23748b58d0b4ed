<script lang="ts" module>
// Figure: a leader replicates writes to a majority before acknowledging them.
import { prepare } from '../../../kit/play/history.ts';
import { replication } from './scenario.ts';

await prepare(replication);
</script>

<script lang="ts">
import RaftFigure from '../../../systems/raft/draw/RaftFigure.svelte';
import ServerMenu from '../../../systems/raft/draw/ServerMenu.svelte';
import CopyScene from './CopyScene.svelte';
import { buttonsOf, serverButtons } from './story.ts';
</script>

<RaftFigure
  scenario={replication}
  openingLabel="Copies"
  openingButtons={buttonsOf}
  tabs={['logs', 'ring']}
  question="When is a write safe to acknowledge?"
  storyPresses={5}
>
  {#snippet opening(player)}
    <ServerMenu {player} buttonsOf={serverButtons}>
      {#snippet drawing(selecting)}
        <CopyScene state={player.state} nowTicks={player.nowTicks} {...selecting} />
      {/snippet}
    </ServerMenu>
  {/snippet}
</RaftFigure>

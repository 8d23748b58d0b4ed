<script lang="ts">
// Figure: servers that disagree about the membership. The reader chooses each next event.
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import Beliefs from './Beliefs.svelte';
import { MOVE_TICKS } from './moves.ts';
import { naive } from './scenario.ts';
</script>

<ClusterFigure
  scenario={naive}
  tabs={['ring', 'logs']}
  forTicks={MOVE_TICKS}
  question="Can both sides have a majority?"
>
  {#snippet beside(player)}
    <Beliefs state={player.state} />
  {/snippet}
</ClusterFigure>

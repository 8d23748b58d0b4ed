<script lang="ts" module>
// Figure: a partitioned server reconnects, without and with pre-vote.
import { prepare } from '../../../kit/play/history.ts';
import { PRE_VOTE_NAMES, preVote } from './scenario.ts';

await prepare(preVote);
</script>

<script lang="ts">
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import PairFigure from '../../../systems/raft/draw/PairFigure.svelte';
import { labeledView } from '../../../systems/raft/draw/view.ts';
</script>

<PairFigure
  scenario={preVote}
  names={PRE_VOTE_NAMES}
  question="Does a rejoining server disrupt the leader?"
  storyPresses={2}
>
  {#snippet cluster({ nowTicks }, side, state)}
    <RaftCluster view={labeledView(state, () => '')} {nowTicks} partPrefix="side-{side}-">
      {#snippet inside({ term })}<b>term {term}</b>{/snippet}
    </RaftCluster>
  {/snippet}
</PairFigure>

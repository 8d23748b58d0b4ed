<script lang="ts" module>
// Figure: a partitioned server reconnects, without and with pre-vote.
import { prepare } from '../../../kit/play/history.ts';
import { PRE_VOTE_NAMES, preVote } from './scenario.ts';

await prepare(preVote);
</script>

<script lang="ts">
import PairFigure from '../../../kit/worlds/raft/PairFigure.svelte';
</script>

<PairFigure
  scenario={preVote}
  names={PRE_VOTE_NAMES}
  question="Does a rejoining server disrupt the leader?"
/>

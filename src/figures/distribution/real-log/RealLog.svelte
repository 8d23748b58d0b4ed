<script lang="ts">
// Figure: the bytes that a Raft server persists before it sends its vote.
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import ServerBytes from '../../shared/cluster/ServerBytes.svelte';
import { B, realLog } from './scenario.ts';
</script>

<ClusterFigure
  scenario={realLog}
  stage="bytes"
  drawing={ServerBytes}
  lenses={['bytes', 'ring', 'space-time', 'logs']}
  pick={B}
  stageHeight="34rem"
  question="B has decided to vote for A. What is it waiting for?"
/>

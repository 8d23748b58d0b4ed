<script lang="ts">
// Figure: an election in which all five servers have the same timeout.
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { equalTimeouts } from './scenario.ts';
</script>

<ClusterFigure
  scenario={equalTimeouts}
  question="Which server wins if all five have the same timeout?"
/>

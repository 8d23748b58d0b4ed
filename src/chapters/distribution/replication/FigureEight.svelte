<script lang="ts" module>
// Figure: an entry on a majority is lost, as in Figure 8 of the Raft paper.
import { prepare } from '../../../kit/play/history.ts';
import { figureEight } from './scenario.ts';

await prepare(figureEight);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
</script>

<ClusterFigure
  scenario={figureEight}
  stage="logs"
  question="Three of five servers have the entry. Is it safe?"
/>

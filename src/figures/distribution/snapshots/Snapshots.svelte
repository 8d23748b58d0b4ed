<script lang="ts" module>
// Figure: a lagging server catches up from a snapshot.
import { prepare } from '../../../player/history.ts';
import { C, snapshots } from './scenario.ts';

await prepare(snapshots);
</script>

<script lang="ts">
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
</script>

<ClusterFigure
  scenario={snapshots}
  stage="logs"
  lenses={['logs', 'ring', 'space-time', 'bytes']}
  pick={C}
  question="C needs entries that were discarded. How does it catch up?"
/>

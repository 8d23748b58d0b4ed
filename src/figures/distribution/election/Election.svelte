<script lang="ts" module>
// Figure: five servers elect a leader.
import { prepare } from '../../../player/history.ts';
import { election } from './scenario.ts';

await prepare(election);
</script>

<script lang="ts">
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
</script>

<ClusterFigure scenario={election} question="How do five servers choose a leader?" />

<script lang="ts" module>
// Figure: a leader replicates writes to a majority before acknowledging them.
import { prepare } from '../../../player/history.ts';
import { replication } from './scenario.ts';

await prepare(replication);
</script>

<script lang="ts">
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
</script>

<ClusterFigure scenario={replication} stage="logs" question="When can the leader acknowledge a write?" />

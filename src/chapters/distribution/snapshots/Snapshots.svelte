<script lang="ts" module>
// Figure: a lagging server catches up from a snapshot.
import { prepare } from '../../../kit/play/history.ts';
import { C, heal, isolate, snapshots } from './scenario.ts';

await prepare(snapshots);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import GapScene from './GapScene.svelte';
import { stage } from './stages.ts';
import { catchUpOf } from './story.ts';

function buttonsOf(state: ClusterState): ActionButton<ClusterAction>[] {
  return [
    catchUpOf(state).isCut
      ? { label: 'Reconnect C', action: heal }
      : { action: isolate, kind: 'fault' },
    { action: stage('Write x eight times', 100_000) },
  ];
}
</script>

<ClusterFigure
  scenario={snapshots}
  openingLabel="Gap"
  openingButtons={buttonsOf}
  tabs={['logs', 'ring', 'space-time', 'bytes']}
  pick={C}
  question="C needs entries that were discarded. How does it catch up?"
>
  {#snippet opening(player)}<GapScene state={player.state} nowTicks={player.nowTicks} />{/snippet}
</ClusterFigure>

<script lang="ts" module>
// Figure: a lagging server catches up from a snapshot.
import { prepare } from '../../../kit/play/history.ts';
import { C, snapshots } from './scenario.ts';

await prepare(snapshots);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import GapScene from './GapScene.svelte';
import { narration } from './story.ts';

const player = new NarratedPlayer(snapshots, narration);
</script>

<ClusterFigure
  scenario={snapshots}
  {player}
  openingLabel="Gap"
  tabs={['logs', 'ring', 'space-time', 'bytes']}
  pick={C}
  question="C needs entries that were discarded. How does it catch up?"
>
  {#snippet opening()}<GapScene {player} />{/snippet}
</ClusterFigure>

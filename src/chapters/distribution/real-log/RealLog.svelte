<script lang="ts" module>
// Figure: a Raft server holds back its vote until the vote is on disk.
import { prepare } from '../../../kit/play/history.ts';
import { B, realLog } from './scenario.ts';

await prepare(realLog);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import DiskScene from './DiskScene.svelte';
import { narration } from './story.ts';

const player = new NarratedPlayer(realLog, narration);
</script>

<ClusterFigure
  scenario={realLog}
  {player}
  openingLabel="Vote"
  tabs={['bytes', 'ring', 'space-time', 'logs']}
  pick={B}
  question="Why hasn’t B sent its vote yet?"
>
  {#snippet opening()}<DiskScene {player} />{/snippet}
</ClusterFigure>

<script lang="ts" module>
// Figure: a leader replicates writes to a majority before acknowledging them.
import { prepare } from '../../../kit/play/history.ts';
import { replication } from './scenario.ts';

await prepare(replication);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import { NarratedPlayer } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import CopyScene from './CopyScene.svelte';
import { narration } from './story.ts';

const player = new NarratedPlayer(replication, narration);
</script>

<ClusterFigure
  scenario={replication}
  {player}
  openingLabel="Copies"
  tabs={['logs', 'ring', 'space-time', 'clients']}
  question="When is a write safe to acknowledge?"
>
  {#snippet opening()}<CopyScene {player} />{/snippet}
</ClusterFigure>

<script lang="ts" module>
// Figure: a Raft server holds back its vote until the vote is on disk.
import { prepare } from '../../../kit/play/history.ts';
import { crash, finishSync, realLog, restart } from './scenario.ts';

await prepare(realLog);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import DiskScene from './DiskScene.svelte';
import { heldBy, voterIn } from './story.ts';

const player = new Player(realLog);
/** The cursor at which B's vote waits for the disk. */
const voteCursor = player.posterCursor;

function buttonsOf(state: ClusterState): Button<ClusterAction>[] {
  const voter = voterIn(state);
  return [
    voter.machine === 'down' ? { action: restart } : { action: crash, kind: 'fault' },
    heldBy(voter) === 'vote'
      ? { label: 'Let the sync finish', action: finishSync }
      : {
          label: 'Back to the vote',
          action: () => player.show(voteCursor),
          isSuggested: voter.boots > 1,
          isManual: true,
        },
  ];
}
</script>

<Figure
  {player}
  question="Why hasn’t B sent its vote yet?"
  stopsAtEvents
  storyPresses={2}
  stageHeight="20rem"
  actions={({ state }) => buttonsOf(state)}
>
  {#snippet stage({ state, nowTicks })}<DiskScene {state} {nowTicks} />{/snippet}
</Figure>

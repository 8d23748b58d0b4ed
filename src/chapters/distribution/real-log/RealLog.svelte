<script lang="ts" module>
// Figure: a Raft server holds back its vote until the vote is on disk.
import { prepare } from '../../../kit/play/history.ts';
import { ask, crash, finishSync, HOLDING, realLog, restart } from './scenario.ts';

await prepare(realLog);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import DiskScene from './DiskScene.svelte';
import { voterIn } from './story.ts';

const DELIVER = { label: 'Deliver the request', action: ask };
const FINISH = { label: 'Finish the sync', action: finishSync };

const player = new Player(realLog);

function buttonsOf(state: RaftState): Button<RaftAction>[] {
  const voter = voterIn(state);
  const fault: Button<RaftAction> =
    voter.machine === 'down' ? { action: restart } : { action: crash, kind: 'fault' };
  const isUp = voter.machine === 'up';
  if (isUp && voter.boots === 1 && !voter.saved.vote) return [voter.vote ? FINISH : DELIVER, fault];
  const action = () => player.actInstead([...HOLDING, crash]);
  const isSuggested = isUp && voter.boots > 1;
  return [fault, { label: 'Crash B during the sync', action, isSuggested, isManual: true }];
}
</script>

<Figure
  {player}
  question="When may B send its vote?"
  stopsAtEvents
  storyPresses={3}
  stageHeight="20rem"
  actions={({ state }) => buttonsOf(state)}
>
  {#snippet stage()}<DiskScene {player} />{/snippet}
</Figure>

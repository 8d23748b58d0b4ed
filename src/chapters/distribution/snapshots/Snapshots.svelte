<script lang="ts" module>
// Figure: a lagging server catches up from a snapshot.
import { prepare } from '../../../kit/play/history.ts';
import { CHUNK_BYTES, heal, isolate, snapshots, write } from './scenario.ts';

await prepare(snapshots);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import GapScene from './GapScene.svelte';
import { catchUpOf } from './story.ts';

function buttonsOf(state: RaftState): ActionButton<RaftAction>[] {
  const { isCut, needsSnapshot } = catchUpOf(state);
  return [
    { label: 'Reconnect C', action: heal, unavailable: isCut ? undefined : 'C is connected.' },
    { action: isolate, kind: 'fault', unavailable: isCut ? 'C is already isolated.' : undefined },
    { action: write, isSuggested: isCut && !needsSnapshot },
  ];
}
</script>

<Figure
  scenario={snapshots}
  stageHeight="19rem"
  actions={(player) => buttonsOf(player.state)}
  question="How does C catch up without the log?"
>
  {#snippet stage({ state, nowTicks })}<GapScene
      {state}
      {nowTicks}
      chunkBytes={CHUNK_BYTES}
    />{/snippet}
</Figure>

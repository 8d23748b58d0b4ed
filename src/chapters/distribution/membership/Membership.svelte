<script lang="ts" module>
// Figure: a cluster grows from three servers to five.
import { prepare } from '../../../kit/play/history.ts';
import { addPartitioned, configure, membership } from './scenario.ts';

await prepare(membership);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import TermTape from '../../../kit/draw/TermTape.svelte';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Beliefs from './Beliefs.svelte';
import QuorumScene from './QuorumScene.svelte';
import { changeOf } from './quorums.ts';

function buttonsOf(state: ClusterState): ActionButton<ClusterAction>[] {
  const { old, next, isCommitted } = changeOf(state);
  const isGrown = next.voters.includes(4) && next.voters.includes(5);
  const busy =
    isCommitted && !old ? undefined : 'A change needs a leader and no change in progress.';
  return [
    {
      label: isGrown && isCommitted ? 'Remove D and E' : 'Add D and E',
      action: configure({ voters: isGrown ? [1, 2, 3] : [1, 2, 3, 4, 5] }),
      unavailable: busy,
    },
    state.network.severed.length > 0
      ? { action: { do: 'heal', forTicks: 700_000 } }
      : {
          action: addPartitioned,
          kind: 'fault',
          unavailable: isGrown ? 'D and E are already voters.' : busy,
        },
  ];
}
</script>

<ClusterFigure
  scenario={membership}
  openingLabel="Majorities"
  openingButtons={buttonsOf}
  question="Three servers become five. Which majority counts?"
>
  {#snippet opening(player)}<QuorumScene
      state={player.state}
      nowTicks={player.nowTicks}
    />{/snippet}
  {#snippet beside({ state })}
    <Beliefs {state} />
    <TermTape terms={state.terms} nodes={state.nodes} shown={3} />
  {/snippet}
</ClusterFigure>

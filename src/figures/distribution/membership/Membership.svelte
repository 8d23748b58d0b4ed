<script lang="ts" module>
// Figure: a cluster grows from three servers to five.
import { prepare } from '../../../player/history.ts';
import { membership } from './scenario.ts';

await prepare(membership);
</script>

<script lang="ts">
import TermTape from '../../../marks/TermTape.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import Beliefs from './Beliefs.svelte';
</script>

<ClusterFigure scenario={membership} question="Three servers become five. Which majority counts?">
  {#snippet beside(player)}
    <Beliefs state={player.state} />
    <TermTape terms={player.state.terms} nodes={player.state.nodes} shown={3} />
  {/snippet}
</ClusterFigure>

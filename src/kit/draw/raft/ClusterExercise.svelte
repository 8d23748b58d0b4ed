<script lang="ts">
// A HistoryExercise that is solved in a ClusterFigure.
import type { ComponentProps } from 'svelte';
import type { WorldEvent } from '../../engine.ts';
import HistoryExercise from '../../exercise/HistoryExercise.svelte';
import type { ClusterState } from '../../worlds/projections/cluster.ts';
import type { ClusterAction } from '../../worlds/raft/actions.ts';
import type { ClusterWorld } from '../../worlds/raft/world.ts';
import ClusterFigure from './ClusterFigure.svelte';

type Exercise = typeof HistoryExercise<ClusterWorld, ClusterAction, ClusterState, WorldEvent>;
type FigureProps = ComponentProps<typeof ClusterFigure>;

interface Props
  extends Omit<ComponentProps<Exercise>, 'arena'>, Pick<FigureProps, 'question' | 'opening'> {
  figure?: Pick<FigureProps, 'stage' | 'tabs' | 'forTicks'>;
}
let { question, opening, figure, ...exercise }: Props = $props();
</script>

<HistoryExercise {...exercise}>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={exercise.scenario}
      {player}
      {question}
      {...opening && { opening }}
      {...figure}
    />
  {/snippet}
</HistoryExercise>

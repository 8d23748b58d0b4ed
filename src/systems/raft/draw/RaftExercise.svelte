<script lang="ts">
// A HistoryExercise that is solved in a ClusterFigure.
import type { ComponentProps } from 'svelte';
import type { WorldEvent } from '../../../kit/engine.ts';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import type { ClusterAction } from '../actions.ts';
import type { ClusterState } from '../projection/state.ts';
import type { ClusterWorld } from '../world.ts';
import ClusterFigure from './RaftFigure.svelte';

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

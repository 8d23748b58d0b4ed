<script lang="ts">
// A HistoryExercise that is solved in a RaftFigure.
import type { ComponentProps } from 'svelte';
import type { WorldEvent } from '../../../kit/engine.ts';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import type { RaftAction } from '../actions.ts';
import type { RaftState } from '../projection/state.ts';
import type { RaftWorld } from '../world.ts';
import RaftFigure from './RaftFigure.svelte';

type Exercise = typeof HistoryExercise<RaftWorld, RaftAction, RaftState, WorldEvent>;
type FigureProps = ComponentProps<typeof RaftFigure>;

interface Props
  extends Omit<ComponentProps<Exercise>, 'arena'>, Pick<FigureProps, 'question' | 'opening'> {
  figure?: Pick<FigureProps, 'stage' | 'tabs' | 'forTicks'>;
}
let { question, opening, figure, ...exercise }: Props = $props();
</script>

<HistoryExercise {...exercise}>
  {#snippet arena(player)}
    <RaftFigure
      scenario={exercise.scenario}
      {player}
      {question}
      {...opening && { opening }}
      {...figure}
    />
  {/snippet}
</HistoryExercise>

<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
// A HistoryExercise whose figure is the standard frame.
import type { ComponentProps } from 'svelte';
import type { AnyAction, AnyEvent } from '../play/scenario.ts';
import Figure from '../ui/Figure.svelte';
import HistoryExercise from './HistoryExercise.svelte';

type FigureProps = ComponentProps<typeof Figure<W, A, S, E>>;
type Props = Omit<ComponentProps<typeof HistoryExercise<W, A, S, E>>, 'arena'> &
  Pick<
    FigureProps,
    'question' | 'stage' | 'stageLabel' | 'stageHeight' | 'actions' | 'controls' | 'tabs'
  >;
let {
  question,
  stage,
  stageLabel = 'Stage',
  stageHeight = '16rem',
  actions = 'row',
  controls,
  tabs = [],
  ...exercise
}: Props = $props();
</script>

<HistoryExercise {...exercise}>
  {#snippet arena(player)}
    <Figure {player} {question} {stage} {stageLabel} {stageHeight} {actions} {controls} {tabs} />
  {/snippet}
</HistoryExercise>

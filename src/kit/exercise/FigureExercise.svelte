<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
// A HistoryExercise whose figure is a single stage in the standard frame, without the source tab.
import type { ComponentProps, Snippet } from 'svelte';
import type { Player } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../play/scenario.ts';
import Figure from '../ui/Figure.svelte';
import HistoryExercise from './HistoryExercise.svelte';

interface Props extends Omit<ComponentProps<typeof HistoryExercise<W, A, S, E>>, 'arena'> {
  /** The figure's title. This property and those below are passed to Figure. */
  question: string;
  stage: Snippet<[player: Player<W, A, S, E>]>;
  stageLabel: string;
  stageHeight: string;
  actions?: 'row' | 'none';
}
let { question, stage, stageLabel, stageHeight, actions = 'row', ...exercise }: Props = $props();
</script>

<HistoryExercise {...exercise}>
  {#snippet arena(player)}
    <Figure
      scenario={player.scenario}
      {player}
      {question}
      {stage}
      {stageLabel}
      {stageHeight}
      {actions}
      source={false}
    />
  {/snippet}
</HistoryExercise>

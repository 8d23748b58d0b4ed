<script lang="ts">
// Figure: a transfer with two-phase commit, which the text walks through. Unlike the exercise, it has
// a button that crashes the coordinator at the worst moment.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { COORDINATOR, CRASHING_PAYMENT } from './two-phase/actions.ts';
import { isDown, isQuiet } from './two-phase/projection.ts';
import Stage from './two-phase/Stage.svelte';
import { twoPhase } from './two-phase/scenario.ts';

/** While there is nothing to wait for, that button takes the place of Wait. */
function actions({ buttons, state }: PlayerOf<typeof twoPhase>) {
  if (!isQuiet(state) || isDown(state, COORDINATOR)) return buttons;
  const isSuggested = state.requests.length === 1 && state.requests[0]?.outcome === 'committed';
  return buttons.with(-1, { action: CRASHING_PAYMENT, kind: 'fault', isSuggested });
}
</script>

<Figure
  scenario={twoPhase}
  id="two-phase-steps"
  question="How do two servers commit without a shared log?"
  storyPresses={2}
  stageHeight="20rem"
  {actions}
>
  {#snippet stage(player)}<Stage {player} />{/snippet}
</Figure>

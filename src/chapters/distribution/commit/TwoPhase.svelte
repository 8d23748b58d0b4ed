<script lang="ts">
// Figure: a transfer with two-phase commit, which the text walks through.
import Figure from '../../../kit/ui/Figure.svelte';
import Stage from './two-phase/Stage.svelte';
import { twoPhase } from './two-phase/scenario.ts';
</script>

<Figure
  scenario={twoPhase}
  id="two-phase-steps"
  question="How do two servers commit without a shared log?"
  stopsAtEvents
  stageHeight="18.5rem"
>
  {#snippet stage({ state })}<Stage {state} />{/snippet}
</Figure>

<script lang="ts" module>
// Figure: two simulation runs of the same seed, side by side.
import { prepare } from '../../../player/history.ts';
import { twins } from './twins.ts';

await prepare(twins);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import TwinsStage from './TwinsStage.svelte';
</script>

<Figure
  scenario={twins}
  question="Does the same seed give the same run?"
  stageLabel="Side by side"
  stageHeight="27rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <TwinsStage {player} />
  {/snippet}
</Figure>

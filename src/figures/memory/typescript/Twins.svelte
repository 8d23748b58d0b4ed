<script lang="ts">
// A figure that steps through the engine's `readVarint` next to a port in another language.
import Figure from '../../../player/Figure.svelte';
import { readingVarint } from './scenario.ts';
import TwinStage from './TwinStage.svelte';
</script>

<Figure
  scenario={readingVarint}
  question="How does the same function look in your language?"
  stageLabel="Code"
  stageHeight="32rem"
  source={false}
>
  {#snippet stage(player)}
    <TwinStage state={player.state} />
  {/snippet}
</Figure>

<script lang="ts" module>
// The crash figure, which shows what recovery would find after a power cut at any event of a run.
import { prepare } from '../../../player/history.ts';
import { crashAnywhere } from './scenario.ts';

await prepare(crashAnywhere);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import CrashStage from './CrashStage.svelte';
</script>

<Figure
  scenario={crashAnywhere}
  question="The power goes now. What is there when it comes back?"
  stageLabel="Crash"
  stageHeight="37rem"
>
  {#snippet stage(player)}
    <CrashStage {player} />
  {/snippet}
</Figure>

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
  question="If the power fails now, which writes survive?"
  stageLabel="Crash"
  stageHeight="37rem"
>
  {#snippet stage(player)}
    <CrashStage {player} />
  {/snippet}
</Figure>

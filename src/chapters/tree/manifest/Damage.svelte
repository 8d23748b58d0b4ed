<script lang="ts" module>
// The damage figure, which shows what can be read, verified, repaired or restored after a file is
// corrupted or deleted.
import { prepare } from '../../../kit/play/history.ts';
import { damage } from './damage-scenario.ts';

await prepare(damage);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import DamageStage from './DamageStage.svelte';
</script>

<Figure
  scenario={damage}
  question="A bit flips in one file. What can still be read?"
  stageHeight="29rem"
>
  {#snippet stage(player)}
    <DamageStage {player} />
  {/snippet}
</Figure>

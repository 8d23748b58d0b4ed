<script lang="ts" module>
// Figure: twenty clients contend for one counter.
import { prepare } from '../../../kit/play/history.ts';
import { crowd } from './scenario.ts';

await prepare(crowd);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import CrowdStage from './CrowdStage.svelte';
</script>

<Figure
  scenario={crowd}
  question="Twenty clients share one counter. How much of their work is wasted?"
  stageLabel="Clients"
  stageHeight="25rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <CrowdStage {player} />
  {/snippet}
</Figure>

<script lang="ts" module>
// Figure: the lifecycle of one put in the distributed database.
import { prepare } from '../../../kit/play/history.ts';
import { onePut } from './scenario.ts';

await prepare(onePut);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import CopyMap from './CopyMap.svelte';
import KeyForm from './KeyForm.svelte';
</script>

<Figure
  scenario={onePut}
  question="Where is a put when it is acknowledged?"
  storyPresses={2}
  stageHeight="21rem"
>
  {#snippet stage(player)}
    <CopyMap state={player.state} />
  {/snippet}
  {#snippet controls(player)}<KeyForm {player} />{/snippet}
</Figure>

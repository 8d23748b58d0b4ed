<script lang="ts" module>
// The main compaction figure, which compares leveled and tiered compaction on the same writes.
import { prepare } from '../../../kit/play/history.ts';
import { compaction } from './scenario.ts';

await prepare(compaction); // the script takes about a second to run on a phone
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Knobs from './Knobs.svelte';
import TreesStage from './TreesStage.svelte';
</script>

<Figure
  scenario={compaction}
  question="What does each compaction strategy cost for the same writes?"
  stageHeight="22rem"
>
  {#snippet stage(player)}
    <TreesStage {player} />
  {/snippet}
  {#snippet controls(player)}<Knobs {player} />{/snippet}
</Figure>

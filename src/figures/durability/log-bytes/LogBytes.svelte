<script lang="ts">
// The log bytes figure, in which the reader edits a log and sees how recovery handles the damage.
import Figure from '../../../player/Figure.svelte';
import LogStage from './LogStage.svelte';
import { logBytes } from './scenario.ts';
</script>

<Figure
  scenario={logBytes}
  question="If one byte changes, does the store notice, and what is lost?"
  stageLabel="Bytes"
  stageHeight="40rem"
  actions="none"
>
  {#snippet stage(player)}
    <LogStage {player} start={243} />
  {/snippet}
</Figure>

<script lang="ts">
// Figure: a crash between two writes leaves the cache stale, until a consumer of the log repairs it.
import Figure from '../../../kit/ui/Figure.svelte';
import Systems from './Systems.svelte';
import { dualWrite } from './scenario.ts';
</script>

<Figure
  scenario={dualWrite}
  question="Does the cache match the database?"
  storyPresses={3}
  stageHeight="19rem"
>
  {#snippet stage(player)}<Systems {player} />{/snippet}
</Figure>

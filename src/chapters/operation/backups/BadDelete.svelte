<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { badDelete } from './scenario.ts';

await prepare(badDelete);
</script>

<script lang="ts">
// Figure: every replica applies a mistaken DELETE, and the archive restores the moment before it.
import Figure from '../../../kit/ui/Figure.svelte';
import Recovery from './Recovery.svelte';
</script>

<Figure
  scenario={badDelete}
  question="Can you get every order back?"
  storyPresses={3}
  stageHeight="20rem"
>
  {#snippet stage(player)}<Recovery {player} />{/snippet}
</Figure>

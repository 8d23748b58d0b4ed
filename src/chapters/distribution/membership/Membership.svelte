<script lang="ts" module>
// Figure: a cluster grows from three servers to five.
import { prepare } from '../../../kit/play/history.ts';
import { membership } from './scenario.ts';

await prepare(membership);
</script>

<script lang="ts">
import ServerMenu from '../../../systems/raft/draw/ServerMenu.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import QuorumScene from './QuorumScene.svelte';
import { serverButtons } from './scenario.ts';
</script>

<Figure
  scenario={membership}
  question="Three servers become five. Which majority counts?"
  stageHeight="20rem"
>
  {#snippet stage(player)}
    <ServerMenu {player} buttonsOf={serverButtons}>
      {#snippet drawing(selecting)}
        <QuorumScene state={player.state} nowTicks={player.nowTicks} {...selecting} />
      {/snippet}
    </ServerMenu>
  {/snippet}
</Figure>

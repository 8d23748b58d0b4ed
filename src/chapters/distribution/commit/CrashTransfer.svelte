<script lang="ts" module>
// The opening figure of the commit page: money travels from Ann to Bob while servers crash.
import { prepare } from '../../../kit/play/history.ts';
import { crashTransfer } from './crash-scenario.ts';

await prepare(crashTransfer);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import CrashStage from './CrashStage.svelte';

// There are only a few steps, and each has a caption to read, so playback starts at half speed.
const player = new Player(crashTransfer);
while (player.speed >= 1) player.changeSpeed();
</script>

<Figure
  scenario={crashTransfer}
  {player}
  question="Can a crash during a transfer lose money?"
  stageLabel="Cluster"
  stageHeight="26rem"
  actions="none"
  source={false}
>
  {#snippet stage()}
    <CrashStage {player} />
  {/snippet}
</Figure>

<script lang="ts" module>
// Figure: splitting and moving ranges to spread the load of one busy server.
import { prepare } from '../../../../kit/play/history.ts';
import { moving } from './scenario.ts';

await prepare(moving);
</script>

<script lang="ts">
import Figure from '../../../../kit/ui/Figure.svelte';
import { choicesIn } from './rebalance.ts';
import ServersStage from './ServersStage.svelte';
</script>

<!-- A press during playback takes effect after the current action, so it must fit the final state. -->
<Figure
  scenario={moving}
  question="One server does all the work. How can the others share it?"
  storyPresses={2}
  stageHeight="17.5rem"
  actions={(player) => choicesIn(player.playing ? player.stateAt(player.length) : player.state)}
>
  {#snippet stage(player)}<ServersStage state={player.state} />{/snippet}
</Figure>

<script lang="ts" module>
// Figure: a client with a stale range map reads a key whose range has moved.
import { prepare } from '../../../kit/play/history.ts';
import { KEY_LENGTH_MAX, ranges } from './scenario.ts';

await prepare(ranges);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import RoutingStage from './RoutingStage.svelte';

const player = new Player(ranges);
const read = (key: string) => player.act({ do: 'read', key });
</script>

<Figure {player} question="How does a client find out that a range has moved?" stageHeight="21rem">
  {#snippet stage()}<RoutingStage state={player.state} isPressable />{/snippet}
  {#snippet controls()}
    <KeyActions {player} verbs={{ Read: read }} idleVerbs={0} maxlength={KEY_LENGTH_MAX} />
  {/snippet}
</Figure>

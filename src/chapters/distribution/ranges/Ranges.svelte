<script lang="ts" module>
// Figure: a range is copied and switched while clients read and write it.
import { prepare } from '../../../kit/play/history.ts';
import { KEY_LENGTH_MAX, ranges } from './scenario.ts';

await prepare(ranges);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import MoveStage from './MoveStage.svelte';

const player = new Player(ranges);
const read = (key: string) => player.act({ do: 'read', key });
</script>

<Figure {player} question="How does a range move while clients use it?" stageHeight="21rem">
  {#snippet stage()}<MoveStage {player} hasTraffic />{/snippet}
  {#snippet controls()}
    <KeyActions {player} verbs={{ Read: read }} idleVerbs={0} maxlength={KEY_LENGTH_MAX} />
  {/snippet}
</Figure>

<script lang="ts" module>
// The read path figure, which shows the memtables, filters and blocks that a get checks.
import { prepare } from '../../../kit/play/history.ts';
import { get, readPath, remove, scanOne } from './scenario.ts';

await prepare(readPath);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import { KEY_CHARACTERS_MAX } from '../../../systems/store/reads/members.ts';
import Levels from './Levels.svelte';

const player = new Player(readPath);

/** Repeats the latest kind of read with another key. Dropping the earlier reads empties the cache. */
function readAtOnce(key: string): void {
  const begun = player.run.history.actions.slice(0, player.begun.length);
  const writes = begun.filter((action) => action.do === 'open' || action.do === 'delete');
  player.actInstead([...writes, begun.at(-1)?.do === 'scan' ? scanOne(key) : get(key)]);
  player.seek(player.length);
}
</script>

<Figure {player} question="How many blocks are read?" storyPresses={6} stageHeight="22.5rem">
  {#snippet stage()}
    <Levels {player} onkey={(key) => player.act(get(key))} ondrag={readAtOnce} />
  {/snippet}
  {#snippet controls()}
    {const { reading, deleted } = $derived(player.stateAfterBegun)}
    <KeyActions
      {player}
      verbs={{ Get: (key) => player.act(get(key)), Delete: (key) => player.act(remove(key)) }}
      maxlength={KEY_CHARACTERS_MAX}
      key={reading?.key ?? deleted.at(-1)}
    />
  {/snippet}
</Figure>

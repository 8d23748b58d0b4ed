<script lang="ts" module>
// The read path figure, which shows the memtables, filters and blocks that a get checks.
import { prepare } from '../../../kit/play/history.ts';
import { get, readPath, remove } from './scenario.ts';

await prepare(readPath);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import { KEY_CHARACTERS_MAX } from '../../../kit/worlds/reads/members.ts';
import Levels from './Levels.svelte';
</script>

<Figure
  scenario={readPath}
  question="How many blocks are read?"
  storyPresses={5}
  stageHeight="24rem"
>
  {#snippet stage(player)}
    <Levels now={player.state} onkey={(key) => player.act(get(key))} />
  {/snippet}
  {#snippet controls(player)}
    {const { reading, deleted } = $derived(player.stateAfterBegun)}
    <KeyActions
      {player}
      verbs={{ Get: (key) => player.act(get(key)), Delete: (key) => player.act(remove(key)) }}
      maxlength={KEY_CHARACTERS_MAX}
      key={reading?.key ?? deleted.at(-1)}
    />
  {/snippet}
</Figure>

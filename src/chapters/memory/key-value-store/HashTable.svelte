<script lang="ts">
// The hash table figure, which shows how a key is assigned to a bucket and found again.
import { fullCaption } from '../../../kit/play/full.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import LookupStage from './LookupStage.svelte';
import { CHARACTERS_MAX, hashTable, hasRoomFor, KEYS_MAX, nextValue } from './scenario.ts';

const player = new Player(hashTable);

/** A press follows the call that is still playing, so it must take that call into account. */
const latest = $derived(player.playing ? player.stateAt(player.length) : player.state);

/** The field holds a key, optionally followed by "=" and a value. */
function call(verb: 'put' | 'get' | 'delete', typed: string): void {
  const [key = '', value = nextValue(latest)] = typed.split(/ *= *(.*)/);
  if ([key, value].some((text) => [...text].length > CHARACTERS_MAX))
    player.notify(`In this figure, a key or a value has at most ${CHARACTERS_MAX} characters.`);
  else if (verb !== 'put') player.act({ do: verb, key });
  else if (hasRoomFor(latest, key)) player.act({ do: verb, key, value });
  else player.notify(fullCaption(`${KEYS_MAX} keys`));
}
</script>

<Figure
  {player}
  question="How does a hash table find a key?"
  storyPresses={3}
  actions={() => hashTable.buttons(latest)}
>
  {#snippet stage()}<LookupStage {player} />{/snippet}
  {#snippet controls()}
    <KeyActions
      {player}
      verbs={{
        Put: (typed) => call('put', typed),
        Get: (typed) => call('get', typed),
        Delete: (typed) => call('delete', typed),
      }}
      idleVerbs={2}
      acceptsUnicode
      maxlength={2 * CHARACTERS_MAX + 1}
    />
  {/snippet}
</Figure>

<script lang="ts">
// The hash table figure, which shows how a key is assigned to a bucket and found again.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import TextField from '../../../kit/ui/TextField.svelte';
import LookupStage from './LookupStage.svelte';
import { hashTable, KEY_CHARACTERS_MAX, VALUE_CHARACTERS_MAX, whyFull } from './scenario.ts';

const player = new Player(hashTable);

let key = $state('cy');
let value = $state('70');

/** Each button offers the next key, so it must take a press that is still playing into account. */
const latest = $derived(player.playing ? player.stateAt(player.length) : player.state);
const unavailable = $derived(whyFull(latest));

function put(event: SubmitEvent): void {
  event.preventDefault();
  player.act({ do: 'put', key, value });
}
</script>

{#snippet stage()}<LookupStage state={player.state} />{/snippet}

<Figure
  {player}
  {stage}
  question="How does a hash table find a key?"
  storyPresses={3}
  stageLabel="Lookup"
  actions={(_, tab) => (tab === 'console' ? [] : hashTable.buttons(latest))}
  tabs={[{ id: 'console', label: 'Console', body: stage }]}
>
  {#snippet controls(_, tab)}
    {#if tab === 'console'}
      <form class="ui-row" onsubmit={put}>
        <TextField label="key" bind:value={key} maxlength={KEY_CHARACTERS_MAX} characters={10} />
        <TextField label="value" bind:value maxlength={VALUE_CHARACTERS_MAX} />
        <button class="action" disabled={unavailable !== undefined} title={unavailable}>Put</button>
        <button class="action" type="button" onclick={() => player.act({ do: 'get', key })}>
          Get
        </button>
        <button class="action" type="button" onclick={() => player.act({ do: 'delete', key })}>
          Delete
        </button>
      </form>
    {/if}
  {/snippet}
</Figure>

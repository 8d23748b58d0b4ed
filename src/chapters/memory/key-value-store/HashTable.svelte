<script lang="ts">
// The hash table figure, which shows how a key is assigned to a bucket and found again.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Console from './Console.svelte';
import LookupStage from './LookupStage.svelte';
import { hashTable } from './scenario.ts';

const player = new Player(hashTable);

/** Each button offers the next key, so it must take a press that is still playing into account. */
const latest = $derived(player.playing ? player.stateAt(player.length) : player.state);
</script>

<Figure
  {player}
  question="How does a hash table find a key?"
  stageLabel="Lookup"
  actions={(_, tab) => (tab === 'console' ? [] : hashTable.buttons(latest))}
  tabs={[{ id: 'console', label: 'Console', body: consoleView }]}
>
  {#snippet stage()}<LookupStage state={player.state} />{/snippet}
</Figure>

{#snippet consoleView()}
  <div class="ui-stack">
    <LookupStage state={player.state} />
    <Console {player} />
  </div>
{/snippet}

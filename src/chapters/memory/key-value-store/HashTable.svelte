<script lang="ts">
// The hash table figure, which shows how a key is assigned to a bucket and found again.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { hashCount } from '../../../kit/worlds/projections/hash.ts';
import Console from './Console.svelte';
import LookupStage from './LookupStage.svelte';
import { hashTable } from './scenario.ts';

const player = new Player(hashTable);

/** Each button offers the next key, so it must take a press that is still playing into account. */
const coming = $derived(player.playing ? player.stateAt(player.length) : player.state);
</script>

<Figure
  {player}
  question="How does a hash table find a key?"
  stageLabel="Lookup"
  actions={(_, tab) => (tab === 'console' ? [] : hashTable.buttons(coming))}
  tabs={[{ id: 'console', label: 'Console', body: consoleView }]}
>
  {#snippet stage()}<LookupStage state={player.state} />{/snippet}
</Figure>

{#snippet consoleView()}
  {@const { table, gone } = player.state}
  <div class="ui-stack">
    <LookupStage state={player.state} />
    <p class="ui-note">
      Entries{gone ? ' lost' : ''}: {hashCount(table)}. So far: keys hashed {table.picks}, checked
      {table.probes}, moved {table.moves}.
    </p>
    <Console {player} />
  </div>
{/snippet}

<script lang="ts">
// Figure: two transactions that share a lock and then both upgrade it, and the fix for each case.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { ringOf } from './graph.ts';
import { sceneOf } from './scene.ts';
import TransactionCard from './TransactionCard.svelte';
import TwoTransactions from './TwoTransactions.svelte';
import { lockUpgrade } from './upgrade-scenario.ts';

const FIXES = { row: 'Lock FOR UPDATE', gap: 'Use an upsert', file: 'Use BEGIN IMMEDIATE' };

const player = new Player(lockUpgrade);
const buttons = $derived([
  { label: 'Run both', action: () => playWith(player, { isFixed: false }) },
  {
    label: FIXES[settingsOf(player).object],
    action: () => playWith(player, { isFixed: true }),
    isSuggested: player.state.deadlock !== undefined,
  },
]);
</script>

<Figure
  {player}
  question="What happens when two readers both write?"
  storyPresses={2}
  actions={() => buttons}
>
  {#snippet stage()}
    {const view = $derived(sceneOf(player))}
    {const end = $derived(player.state.setup.object === 'file' ? 'release locks' : 'COMMIT')}
    <TwoTransactions {view} ring={ringOf(view.programs)}>
      {#snippet card(transaction)}
        <div class="tallest"><TransactionCard {view} {transaction} {end} /></div>
      {/snippet}
    </TwoTransactions>
  {/snippet}
</Figure>

<style>
/* Reserves the height of the longest transaction. */
.tallest {
  display: grid;
  min-height: 9.5rem;
}
</style>

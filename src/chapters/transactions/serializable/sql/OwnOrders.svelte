<script lang="ts">
// Figure: two customers change their own orders, and conflict unless an index separates their reads.
import { Player } from '../../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../../kit/play/settings.ts';
import Figure from '../../../../kit/ui/Figure.svelte';
import { ownOrders } from './scenario.ts';
import Transactions from './Transactions.svelte';
import { SHOP } from './world.ts';

const player = new Player(ownOrders);
const hasIndex = $derived(settingsOf(player).columns.length > 0);

const actions = () => [
  { label: 'Run both', action: () => playWith(player, {}) },
  {
    label: hasIndex ? 'Drop the index' : 'Add an index',
    action: () => playWith(player, { columns: hasIndex ? [] : ['customer_id'] }),
    isSuggested: !hasIndex && player.state.Ann.outcome === 'aborted',
  },
];
</script>

<Figure {player} question="Can Ann and Bob both commit?" storyPresses={2} {actions}>
  {#snippet stage()}
    <Transactions {player} columns={['customer', 'total']} slots={SHOP.orders + 1} />
  {/snippet}
</Figure>

<script lang="ts">
// Figure: two customers change their own orders, and conflict unless an index separates their reads.
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import type { ShownKey } from '../../../kit/worlds/sql/events.ts';
import { customerRows, orderRows } from '../../../kit/worlds/sql/shop.ts';
import { replay, settingsOf } from './replay.ts';
import { ownOrders } from './scenario.ts';
import { orderOf } from './state.ts';
import Transactions from './Transactions.svelte';
import { SHOP } from './world.ts';

const INDEXES = [
  ['', 'none'],
  ['customer_id', 'on customer_id'],
] as const;
const BOBS = ['updates', 'inserts', 'inserts for Ann'].map((name) => [name, name] as const);

const names = new Map(customerRows(SHOP.customers).map(([id, name]) => [id, name]));
const owners = new Map(orderRows(SHOP).map(([id, customerId]) => [id, names.get(customerId)]));
const ownerOf = (key: ShownKey) => owners.get(orderOf(key)) ?? 'new';
</script>

<Figure
  scenario={ownOrders}
  question="Can Ann and Bob both commit?"
  stageLabel="Keys"
  stageHeight="22rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    {@const { columns, bob } = settingsOf(player)}
    <div class="settings">
      <RadioRow
        label="Index"
        options={INDEXES}
        value={columns[0] ?? ''}
        onchoose={(column) => replay(player, { columns: column === '' ? [] : [column] })}
      />
      <RadioRow
        label="Bob"
        options={BOBS}
        value={bob}
        onchoose={(name) => replay(player, { bob: name })}
      />
    </div>
    <Transactions now={player.state} cellLabel={ownerOf} />
  {/snippet}
</Figure>

<style>
.settings {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
  gap: var(--space-1) var(--space-6);
}
</style>

<script lang="ts">
// Shows the total balance at the current version, and the transaction outcomes so far.
import { type DatabaseState, moneyIn } from '../../kit/worlds/database/state.ts';

let { state: database }: { state: DatabaseState } = $props();

const money = $derived(moneyIn(database));
const counted = $derived(
  database.transactions.findLast(({ call, outcome }) => call === 'sum' && outcome === 'committed'),
);
const { committed, conflict, unknown, failed } = $derived(database.ended);
</script>

<dl class="sums">
  <div data-part="total">
    <dt>Total balance</dt>
    <dd>{money ?? '–'}</dd>
  </div>
  <div>
    <dt>counted by a client</dt>
    <dd>{counted ? `${counted.value} at version ${counted.version}` : '–'}</dd>
  </div>
  <div>
    <dt>committed</dt>
    <dd>{committed}</dd>
  </div>
  <div>
    <dt>retried</dt>
    <dd>{conflict}</dd>
  </div>
  <div>
    <dt>failed or unknown</dt>
    <dd>{failed + unknown}</dd>
  </div>
</dl>

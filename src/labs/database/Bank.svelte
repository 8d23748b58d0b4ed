<script lang="ts">
// Shows the total balance at the current version, and the transaction outcomes so far.
import Sums from '../../kit/ui/Sums.svelte';
import { type DatabaseState, moneyIn } from '../../kit/worlds/database/state.ts';

let { state: database }: { state: DatabaseState } = $props();

const counted = $derived(
  database.transactions.findLast(({ call, outcome }) => call === 'sum' && outcome === 'committed'),
);
const { committed, conflict, unknown, failed } = $derived(database.ended);
</script>

<div data-part="total">
  <Sums
    sums={{
      'Total balance': moneyIn(database) ?? '–',
      'counted by a client': counted ? `${counted.value} at version ${counted.version}` : '–',
      committed,
      retried: conflict,
      'failed or unknown': failed + unknown,
    }}
  />
</div>

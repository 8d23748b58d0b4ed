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

<dl>
  <div class="sum">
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

<style>
dl {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-6);
  align-items: baseline;
  margin: 0;
  font-size: var(--text-ui);
}

div {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
}

dt {
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

.sum dd {
  font-size: 1.25rem;
}
</style>

<script lang="ts">
// The two price lists that have existed, and the prices that a report takes from each.

import { plural } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { ITEMS, NEW_PRICES, OLD_PRICES, RUNS } from './what-if.ts';

const total = (prices: readonly number[]) => `$${prices.reduce((a, b) => a + b)}`;
const REAL_TOTALS = [OLD_PRICES, NEW_PRICES].map(total);
const judge = (prices: number[]) => outcome(total(prices), REAL_TOTALS.includes(total(prices)));

function describe({ readCount, newest, snapshot }: (typeof RUNS)[number]): Position {
  const outcomes = { 'No snapshot': judge(newest), Snapshot: judge(snapshot) };
  return {
    stop: readCount,
    answer: judge(newest).isGood
      ? `All prices double ${readCount ? 'after the report’s last' : 'before the report’s first'} read, so its total of ${total(newest)} happens to be a real one.`
      : `All prices double after the report has read ${plural(readCount, 'price')}. It gets ${total(newest)}, a total that never existed.`,
    outcomes,
  };
}
</script>

<WhatIf
  question="What if the report had no snapshot?"
  control="Reads before the change"
  opensOn={2}
  origin="the engine, with and without a snapshot"
  chapter="transactions/mvcc"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ newest })}
    <div class="lists">
      {#each [OLD_PRICES, NEW_PRICES] as prices, sequence (sequence)}
        <p>{sequence ? 'New' : 'Old'} prices</p>
        {#each ITEMS as key, index (key)}
          <div class={prices[index] === newest[index] ? 'read' : 'unread'}>
            <Card entry={{ key, sequence, value: `$${prices[index]}` }} />
          </div>
        {/each}
        <b>= {total(prices)}</b>
      {/each}
      <p>The report</p>
      {#each newest as price, index (index)}<b class="read">${price}</b>{/each}
      <b class={judge(newest).isGood ? 'ui-good' : 'ui-bad'}>= {total(newest)}</b>
    </div>
  {/snippet}
</WhatIf>

<style>
.lists {
  display: grid;
  grid-template-columns: calc(var(--label) - var(--space-2)) repeat(4, minmax(0, 1fr)) auto;
  gap: var(--space-2);
  align-items: center;
  padding-block-end: var(--space-1);
}

b {
  font-size: var(--text-ui);
  text-align: center;
}

.lists > div {
  display: flex;
}

.read {
  border-radius: var(--radius);
  outline: 2px solid var(--highlight);
}

.unread {
  filter: grayscale(1);
}
</style>

<script lang="ts">
// A crashed client, its two requests, and the balances on the storage servers.

import Laptop from '../../../kit/draw/Laptop.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { ACCOUNTS, AMOUNT, TOTAL_BALANCE } from './bank.ts';
import { RUNS } from './what-if.ts';

function describe({ sent, total }: (typeof RUNS)[number]): Position {
  const isWhole = total === TOTAL_BALANCE;
  return {
    stop: ['before both', 'between', 'after both'][sent]!,
    answer: isWhole
      ? `${sent ? 'Both balances have' : 'Neither balance has'} changed, so the total is still $${total}.`
      : `Ann has paid, but Bob has received nothing, so $${TOTAL_BALANCE - total} is missing.`,
    outcomes: { 'Ann + Bob': outcome(`$${total}`, isWhole) },
  };
}
</script>

<WhatIf
  question="What if a transfer took two requests?"
  control="The client crashes"
  opensOn={1}
  origin="a naive client of the engine’s cluster"
  chapter="distribution/commit"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ sent, replicas })}
    <div class="client">
      <Laptop name="Client" call="Ann pays Bob ${AMOUNT}" stage="crashed" tone="trouble" />
    </div>
    <div class="ui-equal">
      {#each ACCOUNTS as { name, newBalance }, index (name)}
        <div>
          <p class={['request', index < sent ? 'ui-good' : 'ui-bad unsent']}>
            {index + 1}. Set {name} to ${newBalance}<br /><b>
              {index < sent ? '↓ committed' : 'never sent'}
            </b>
          </p>
          <div class="ui-equal">
            {#each replicas[index]!.toSorted((a, b) => a.node - b.node) as { node, balance } (node)}
              <Server {node}>
                <p>
                  {name}
                  <b class={['balance', { 'ui-good': balance === newBalance }]}>${balance}</b>
                </p>
              </Server>
            {/each}
          </div>
        </div>
      {/each}
    </div>
  {/snippet}
</WhatIf>

<style>
.client {
  width: 9rem;
  height: 3.5rem;
  margin-inline: auto;
}

.ui-equal {
  gap: 2cqw;
  text-align: center;
}

.request {
  width: 8.5rem;
  margin: var(--space-2) auto;
  border: var(--stroke) solid;
  border-radius: 6px;
}

.unsent {
  border-style: dashed;
}

.balance {
  font-size: 1rem;
  line-height: 1.75;
}
</style>

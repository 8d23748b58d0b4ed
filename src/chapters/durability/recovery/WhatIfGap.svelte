<script lang="ts">
// A log with a gap, and the balance that recovery makes of it.

import Log from '../../../kit/draw/Log.svelte';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { PAYMENTS, RUNS } from './what-if.ts';

const dollars = (amount: number) => `${amount < 0 ? '−' : ''}$${Math.abs(amount)}`;
/** The first run replays every record that has survived. */
const survived = RUNS[0]!.replayed;

function describe({ recovery, balance }: (typeof RUNS)[number]): Position {
  return {
    stop: recovery === 'skip-corrupt' ? 'continues' : 'stops',
    answer:
      balance < 0
        ? `The withdrawal survives without its deposit, which leaves a balance of ${dollars(balance)}.`
        : `Stopping loses both unsynced writes, which leaves an earlier balance, ${dollars(balance)}.`,
    outcomes: {
      Balance: outcome(
        `${dollars(balance)}, ${balance < 0 ? 'impossible' : 'consistent'}`,
        balance >= 0,
      ),
    },
  };
}
</script>

<WhatIf
  question="What if recovery continued after a gap?"
  control="At the gap, recovery"
  origin="two recovery modes of the engine"
  chapter="durability/recovery"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ replayed, balance })}
    <Log>
      <div class="ui-equal">
        {#each PAYMENTS as { name, amount, sync }, index (name)}
          {const record = $derived(survived[index] ? 'durable' : 'lost')}
          <div>
            <Card entry={{ key: name, value: dollars(amount), record }} />
            <span class="ui-small">{sync === 'full' ? 'was synced' : 'was not synced'}</span>
          </div>
        {/each}
      </div>
    </Log>
    <div class="replay">
      <div class="ui-equal">
        {#each replayed as isReplayed, index (index)}
          {#if isReplayed}<b>↓ replayed</b>{:else}<span class="ui-soft">
              {survived[index] ? 'ignored' : 'never reached the disk'}
            </span>{/if}
        {/each}
      </div>
      <p class="ui-panel">
        Balance after the restart: <b class={balance < 0 ? 'ui-bad' : 'ui-good'}>
          {dollars(balance)}
        </b>
      </p>
    </div>
  {/snippet}
</WhatIf>

<style>
.ui-equal {
  gap: var(--space-1);
  --card-height: 3rem;
  --card-text: var(--text-ui);
  align-items: center;
  padding-block: var(--space-1);
  text-align: center;
}

.replay {
  margin-inline-start: 2.6rem;
  text-align: center;
}

.ui-equal :global(.entry) {
  width: 100%;
}
</style>

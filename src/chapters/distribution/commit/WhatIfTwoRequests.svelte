<script lang="ts">
// The money in both accounts at three moments of a transfer, to scale.
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { AMOUNT, TOTAL_BALANCE } from './bank.ts';
import { RUNS } from './what-if.ts';

const judge = ({ total }: { total: number }) => outcome(`total $${total}`, total === TOTAL_BALANCE);

function describe({ crashes, between, after }: (typeof RUNS)[number]): Position {
  const gap = `Other clients find $${TOTAL_BALANCE - between.total} missing between the requests`;
  return {
    stop: crashes ? 'crashes' : 'continues',
    answer: `${gap}, ${after.total < TOTAL_BALANCE ? 'and a crash makes that permanent' : 'even if nothing crashes'}.`,
    outcomes: { 'In between': judge(between), Afterward: judge(after) },
  };
}
</script>

{#snippet moment(label: string, { ann, bob, total }: (typeof RUNS)[number]['after'])}
  <div class="ui-row">
    <p>{label}</p>
    <div class="money">
      <b class="entry-card" style:flex={ann} style:--hue="60">Ann ${ann}</b>
      {#if total < TOTAL_BALANCE}<b class="gap ui-bad" style:flex={TOTAL_BALANCE - total}>
          missing
        </b>{/if}
      <b class="entry-card" style:flex={bob} style:--hue="240">Bob ${bob}</b>
    </div>
  </div>
{/snippet}

<WhatIf
  question="What if a transfer took two requests?"
  control="Midway, the client"
  origin="a naive client of the engine’s cluster"
  chapter="distribution/commit"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ crashes, before, between, after })}
    {@render moment('At the start', before)}
    {@render moment(`Request 1 takes $${AMOUNT}`, between)}
    {@render moment(crashes ? 'Request 2 is never sent' : `Request 2 adds $${AMOUNT}`, after)}
  {/snippet}
</WhatIf>

<style>
.ui-row {
  --gap: 0;
  margin-block-end: var(--space-1);
}

p {
  width: 9rem;
}

.money {
  display: flex;
  flex: 1 1 18rem;
  gap: 2px;
  line-height: 1.9;
  text-align: center;
}

.gap {
  border: 1px dashed;
}
</style>

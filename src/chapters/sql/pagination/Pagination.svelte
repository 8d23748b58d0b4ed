<script lang="ts">
// Figure: the keys that OFFSET and a cursor read for the same page.
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Lane from './Lane.svelte';
import { pagination } from './scenario.ts';
import { LARGE_SIZES, METHODS, ORDERS_AT_START } from './world.ts';

const SIZES = [ORDERS_AT_START, ...LARGE_SIZES].map((count) => [count, grouped(count)] as const);
</script>

<Figure scenario={pagination} question="What does the next page cost?">
  {#snippet stage({ state })}
    <div class="ui-stack" style:--gap="var(--space-4)">
      {#each METHODS as method (method)}<Lane {method} {state} />{/each}
    </div>
  {/snippet}
  {#snippet controls(player)}
    {@const { keys } = player.stateAt(player.length)}
    <RadioRow
      label="Orders"
      options={SIZES}
      value={LARGE_SIZES.includes(keys.length) ? keys.length : ORDERS_AT_START}
      onchoose={(orders) =>
        player.actInstead([orders === ORDERS_AT_START ? { do: 'next' } : { do: 'last', orders }])}
    />
  {/snippet}
</Figure>

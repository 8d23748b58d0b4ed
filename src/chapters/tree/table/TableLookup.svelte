<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import BlocksStage from './BlocksStage.svelte';
import { LARGE_SIZES } from './large.ts';
import { sizeOf } from './projection.ts';
import { getStored, tableLookup } from './scenario.ts';
import { STOCK } from './world.ts';

const SIZES = [STOCK.length, ...LARGE_SIZES].map((size) => [size, grouped(size)] as const);

/** The first tab suggests one lookup at a time: a stored key, and then a missing one. */
function actions({ buttons, state }: PlayerOf<typeof tableLookup>, tab: string) {
  const next = state.answer?.value === undefined ? 0 : 1;
  return tab === 'stage' ? buttons.slice(next, next + 1) : buttons;
}
</script>

<Figure
  scenario={tableLookup}
  question="How much does a lookup read?"
  stageLabel="Blocks"
  stageHeight="24rem"
  {actions}
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage(player)}<BlocksStage {player} />{/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Keys"
      options={SIZES}
      value={sizeOf(player.state).entries}
      onchoose={(size) => player.act(getStored(LARGE_SIZES.find((one) => one === size)))}
    />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof tableLookup>)}
  <Lazy load={() => import('./TableBytes.svelte')} props={{ player }} />
{/snippet}

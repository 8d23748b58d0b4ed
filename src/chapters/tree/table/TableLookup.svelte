<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import BlocksStage from './BlocksStage.svelte';
import { LARGE_SIZES } from './large.ts';
import Prefixes from './Prefixes.svelte';
import { sizeOf } from './projection.ts';
import { getStored, tableLookup } from './scenario.ts';
import { KEY_CHARACTERS_MAX, STOCK } from './world.ts';

const SIZES = [STOCK.length, ...LARGE_SIZES].map((size) => [size, grouped(size)] as const);

/** The other tabs show only the small table. */
function actions({ buttons, state }: PlayerOf<typeof tableLookup>, tab: string) {
  return tab !== 'stage' && state.large ? [{ action: getStored() }] : buttons;
}
</script>

<Figure
  scenario={tableLookup}
  question="How much does a lookup read?"
  storyPresses={2}
  stageLabel="Blocks"
  stageHeight="23rem"
  {actions}
  tabs={[
    { id: 'prefixes', label: 'Prefixes', body: prefixes },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
>
  {#snippet stage(player)}<BlocksStage {player} />{/snippet}
  {#snippet controls(player, tab)}
    {#if tab === 'stage'}
      <RadioRow
        label="Keys"
        options={SIZES}
        value={sizeOf(player.state).entries}
        onchoose={(size) => player.act(getStored(LARGE_SIZES.find((one) => one === size)))}
      />
    {:else}
      <KeyForm
        verb="Get"
        maxlength={KEY_CHARACTERS_MAX}
        placeholder="ray:manta"
        onkey={(key) => player.act({ do: 'get', key })}
      />
    {/if}
  {/snippet}
</Figure>

{#snippet prefixes(player: PlayerOf<typeof tableLookup>)}<Prefixes now={player.state} />{/snippet}

{#snippet bytes(player: PlayerOf<typeof tableLookup>)}
  <Lazy load={() => import('./TableBytes.svelte')} props={{ now: player.state }} />
{/snippet}

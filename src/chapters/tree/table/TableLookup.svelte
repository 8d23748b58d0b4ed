<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { grouped } from '../../../kit/text/format.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import BlocksStage from './BlocksStage.svelte';
import { LARGE_SIZES } from './large.ts';
import Prefixes from './Prefixes.svelte';
import { getStored, tableLookup } from './scenario.ts';
import { KEY_CHARACTERS_MAX, STOCK } from './world.ts';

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
  stageHeight="22.5rem"
  {actions}
  tabs={[
    { id: 'prefixes', label: 'Prefixes', body: prefixes },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
>
  {#snippet stage(player)}<BlocksStage {player} />{/snippet}
  {#snippet controls(player, tab)}
    {const { key, large } = $derived(player.stateAfterBegun)}
    {const entries = $derived(tab === 'stage' ? large?.entries : undefined)}
    {const hasBegun = $derived(new Steady(player, () => !player.isAtPrompt))}
    <KeyActions
      {player}
      verbs={{ Get: (key) => player.act({ do: 'get', key, ...(entries && { entries }) }) }}
      idleVerbs={0}
      maxlength={KEY_CHARACTERS_MAX}
      {key}
    />
    {#if hasBegun.value && tab === 'stage'}
      <SelectField
        label="Keys"
        options={[STOCK.length, ...LARGE_SIZES]}
        value={entries ?? STOCK.length}
        textOf={grouped}
        onchoose={(size) => player.act(getStored(LARGE_SIZES.find((one) => one === size)))}
      />
    {/if}
  {/snippet}
</Figure>

{#snippet prefixes(player: PlayerOf<typeof tableLookup>)}
  <Prefixes now={player.state} onkey={(key) => player.act({ do: 'get', key })} />
{/snippet}

{#snippet bytes(player: PlayerOf<typeof tableLookup>)}
  <Lazy load={() => import('./TableBytes.svelte')} props={{ now: player.state }} />
{/snippet}

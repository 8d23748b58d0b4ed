<script lang="ts">
// The skip list figure, which shows how shortcuts reduce the comparisons in a search.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { LARGE_SIZES } from './large.ts';
import SearchStage from './SearchStage.svelte';
import { SEARCH, skipList } from './scenario.ts';
import { KEYS } from './world.ts';

type ListPlayer = PlayerOf<typeof skipList>;

const SIZES = [KEYS.length, ...LARGE_SIZES].map((keys) => [keys, grouped(keys)] as const);

function resize(player: ListPlayer, size: number): void {
  const keys = LARGE_SIZES.find((one) => one === size);
  player.act(keys ? { do: 'search-large', keys } : SEARCH);
}
</script>

{#snippet heights(player: ListPlayer)}
  <Lazy load={() => import('./HeightsStage.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes(player: ListPlayer)}
  <Lazy load={() => import('./NodeBytes.svelte')} props={{ player }} />
{/snippet}

<Figure
  scenario={skipList}
  question="How do shortcuts speed up search?"
  stageLabel="Search"
  stageHeight="20rem"
  tabs={[
    { id: 'heights', label: 'Heights', body: heights },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
  actions={(player, tab) => (tab === 'stage' ? player.buttons : [])}
  source={false}
>
  {#snippet stage(player)}<SearchStage now={player.state} />{/snippet}
  {#snippet controls(player, tab)}
    {#if tab === 'stage'}
      <RadioRow
        label="Keys"
        options={SIZES}
        value={player.state.large?.keys ?? KEYS.length}
        onchoose={(size) => resize(player, size)}
      />
    {:else if tab === 'heights'}
      <Lazy load={() => import('./HeightsControls.svelte')} props={{ player }} />
    {/if}
  {/snippet}
</Figure>

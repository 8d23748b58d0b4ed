<script lang="ts">
// The skip list figure, which shows how an insert builds shortcuts, and how much they save.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import CoinFlips from './CoinFlips.svelte';
import LargeList from './LargeList.svelte';
import SearchStage from './SearchStage.svelte';
import { skipList } from './scenario.ts';
import Towers from './Towers.svelte';

type ListPlayer = PlayerOf<typeof skipList>;
</script>

{#snippet heights(player: ListPlayer)}
  <Lazy load={() => import('./HeightsStage.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes(player: ListPlayer)}
  <Lazy load={() => import('./NodeBytes.svelte')} props={{ player }} />
{/snippet}

<Figure
  scenario={skipList}
  question="How can coin flips speed up a search?"
  stageLabel="List"
  stageHeight="22rem"
  tabs={[
    { id: 'heights', label: 'Heights', body: heights },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
  actions={(player, tab) => (tab === 'stage' ? player.buttons : [])}
>
  {#snippet stage({ state })}
    {#if state.large}
      <LargeList now={state} search={state.large} />
    {:else if state.target && !state.fresh}
      <SearchStage now={state} />
    {:else}
      <Towers now={state} />
      <CoinFlips fresh={state.fresh} />
    {/if}
  {/snippet}
  {#snippet controls(player, tab)}
    {#if tab === 'heights'}
      <Lazy load={() => import('./HeightsControls.svelte')} props={{ player }} />
    {/if}
  {/snippet}
</Figure>

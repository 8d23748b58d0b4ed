<script lang="ts">
// The skip list figure, which shows how an insert builds shortcuts, and how much they save.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import TextField from '../../../kit/ui/TextField.svelte';
import CoinFlips from './CoinFlips.svelte';
import LargeList from './LargeList.svelte';
import SearchStage from './SearchStage.svelte';
import { insertOf, KEY_LENGTH_MAX, nextKey, skipList } from './scenario.ts';
import Towers from './Towers.svelte';
import { KEYS } from './world.ts';

type ListPlayer = PlayerOf<typeof skipList>;

/** The reader's key. Until they type one, the field offers a letter that is not in the list. */
let typed: string | undefined = $state();

function insert(event: SubmitEvent, player: ListPlayer, key: string): void {
  event.preventDefault();
  player.act(insertOf(key, player.state.nodes.length - KEYS.length));
  typed = undefined;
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
  question="How can coin flips speed up a search?"
  storyPresses={3}
  stageLabel="List"
  stageHeight="22rem"
  tabs={[
    { id: 'heights', label: 'Heights', body: heights },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
  actions="none"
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
    {#if tab === 'stage'}
      {@const key = typed ?? nextKey(player.state)}
      {@const { action, isSuggested } = player.buttons[1]!}
      <form class="ui-row" style:flex-grow="1" onsubmit={(event) => insert(event, player, key)}>
        <TextField
          label="Key"
          maxlength={KEY_LENGTH_MAX}
          characters={KEY_LENGTH_MAX}
          bind:value={() => key, (text) => (typed = text)}
        />
        <button class="action" data-label="Insert" data-primary={isSuggested ? undefined : ''}>
          Insert
        </button>
      </form>
      <button
        class="action"
        type="button"
        data-primary={isSuggested ? '' : undefined}
        onclick={() => player.act(action)}
      >
        {skipList.label(action)}
      </button>
    {/if}
  {/snippet}
</Figure>

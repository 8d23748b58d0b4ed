<script lang="ts">
// The skip list figure, which shows how an insert builds shortcuts, and how much they save.

import { fullCaption } from '../../../kit/play/full.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import { TypedValue } from '../../../kit/ui/typed-value.svelte.ts';
import { randomHeight } from './coin.ts';
import LargeList from './LargeList.svelte';
import { EMPTY, INSERT, KEY_LENGTH_MAX, nextKey, skipList } from './scenario.ts';
import Towers from './Towers.svelte';
import { KEYS, NODES_MAX } from './world.ts';

const player = new Player(skipList);
const firstAttempt = player.attempt;

const now = $derived(player.stateAfterBegun);
/** Until the reader types a key, the field offers a letter that is not in the list. */
const field = new TypedValue(player, () => nextKey(now));
const key = $derived(field.value);
const hasActed = new Steady(
  player,
  () => field.isEdited || !(player.isAtPrompt || player.isFollowing),
  () => field.isEdited,
);
const hasBegun = $derived(hasActed.value);
const large = new Steady(
  player,
  () => ({ ...player.buttons[1]!, ...(field.isEdited && { isSuggested: false }) }),
  () => field.isEdited,
);

function insert(event: SubmitEvent): void {
  event.preventDefault();
  const { length } = now.nodes;
  // The text describes the first insert, so its coin always lands the same way.
  const isFirst = key === INSERT.key && length === KEYS.length && player.attempt === firstAttempt;
  if (length >= NODES_MAX) player.notify(fullCaption(`${length} keys`));
  else player.act(isFirst ? INSERT : { do: 'insert', key, height: randomHeight() });
}
</script>

{#snippet heights()}
  <Lazy load={() => import('./HeightsStage.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes()}
  <Lazy load={() => import('./NodeBytes.svelte')} props={{ player }} />
{/snippet}

<Figure
  {player}
  question="How can coin flips speed up a search?"
  storyPresses={3}
  stageLabel="List"
  stageHeight="clamp(19.25rem, 60cqi, 22rem)"
  tabs={[
    { id: 'heights', label: 'Heights', body: heights },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
  actions="none"
>
  {#snippet stage({ state })}
    {#if state.large}
      <LargeList now={state} search={state.large} />
    {:else}
      <Towers {player} />
    {/if}
  {/snippet}
  {#snippet controls(_, tab)}
    {#if tab === 'stage'}
      {const { action, isSuggested: suggestsLarge } = $derived(large.value)}
      <form class="ui-row" onsubmit={insert}>
        <TextField
          label="Key"
          maxlength={KEY_LENGTH_MAX}
          characters={KEY_LENGTH_MAX}
          bind:value={field.value}
        />
        <button class="action" data-label="Insert" data-primary={suggestsLarge ? undefined : ''}>
          Insert
        </button>
        {#if hasBegun}
          <button class="action" type="button" onclick={() => player.act({ do: 'search', key })}>
            Find
          </button>
        {/if}
      </form>
      {#if hasBegun}
        <button
          class="action"
          type="button"
          disabled={now.nodes.length === 0}
          onclick={() => player.act(EMPTY)}
        >
          Empty list
        </button>
      {/if}
      <button
        class="action"
        type="button"
        data-primary={suggestsLarge ? '' : undefined}
        onclick={() => player.act(action)}
      >
        {skipList.label(action)}
      </button>
    {/if}
  {/snippet}
</Figure>

<style>
form {
  flex: 1 1 auto;
  flex-wrap: nowrap;
}

form :global(label) {
  min-width: 0;
}
</style>

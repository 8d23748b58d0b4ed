<script lang="ts">
// The history editor: the history, and the controls of its selected call. Every edit is checked
// immediately.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { answersOf, callText, type End, moved } from './calls.ts';
import SingleCopy from './SingleCopy.svelte';
import type { editor } from './scenario.ts';
import type { EditorAction } from './world.ts';

let { player }: { player: PlayerOf<typeof editor> } = $props();

const { calls } = $derived(player.state);
let chosen = $state(Number.POSITIVE_INFINITY);
const index = $derived(Math.min(chosen, calls.length - 1));
const call = $derived(calls[index]);

function act(action: EditorAction): void {
  player.act(action);
  player.seek(player.length);
}
</script>

{#snippet stepper(end: End, name: string)}
  <div class="ui-field">
    {name}
    {#each [-1, 1] as byMs (byMs)}
      {const isPossible = $derived(moved(calls, index, end, byMs) !== undefined)}
      <button
        class="action"
        type="button"
        aria-label="{name} {byMs < 0 ? 'earlier' : 'later'}"
        aria-disabled={!isPossible}
        onclick={() => isPossible && act({ do: 'move', call: index, end, byMs })}
      >
        {byMs < 0 ? '←' : '→'}
      </button>
    {/each}
  </div>
{/snippet}

<SingleCopy {player} selected={index} />

<div class="ui-spread">
  <select
    class="control"
    aria-label="Operation"
    bind:value={() => index, (value) => (chosen = value)}
  >
    {#each calls as one, at (at)}<option value={at}>{callText(one)}</option>{/each}
  </select>
  <label class="ui-field">
    returns
    <select
      class="control"
      aria-label="returns"
      disabled={call?.kind !== 'get'}
      value={call?.kind === 'get' ? (call.value ?? '') : ''}
      onchange={({ currentTarget }) =>
        act({ do: 'answer', call: index, value: currentTarget.value || null })}
    >
      {#each answersOf(calls) as value (value)}
        <option value={value ?? ''}>{value ?? 'nothing'}</option>
      {/each}
    </select>
  </label>
  {@render stepper('call', 'start')}
  {@render stepper('answer', 'end')}
</div>

<style>
.ui-spread {
  row-gap: var(--space-1);
}

.ui-field {
  --gap: var(--space-1);
}

.action {
  justify-content: center;
  min-width: var(--target);
  padding: 0;
}
</style>

<script lang="ts">
// The history editor: the history, and a row of controls for each call. Every edit is checked
// immediately.

import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { answersOf, type EditableCall, type End, LINE_MS, moved } from './calls.ts';
import SingleCopy from './SingleCopy.svelte';
import type { editor } from './scenario.ts';
import type { EditorAction } from './world.ts';

let { player }: { player: PlayerOf<typeof editor> } = $props();

const now = $derived(player.state);
const answers = $derived(answersOf(now.calls));
const ENDS: readonly End[] = ['call', 'answer'];
const END_LABELS: Readonly<Record<End, string>> = { call: 'start', answer: 'end' };

function act(action: EditorAction): void {
  player.act(action);
  player.seek(player.length);
}

function endMs({ fromMs, toMs }: EditableCall, end: End): number | null {
  return end === 'call' ? fromMs : toMs;
}

// The buttons of all rows share one tab stop, and the arrow keys move between them.
let list: HTMLElement;
let stop = $state('0-call-1');
const stopNow = $derived(Number(stop.split('-')[0]) < now.calls.length ? stop : '0-call-1');

const nameOf = ({ client, kind, value }: EditableCall) =>
  kind === 'put' ? `${client} put x=${value}` : `${client} get x`;
</script>

{#snippet step(index: number, end: End, byMs: number, name: string)}
  {@const key = `${index}-${end}-${byMs}`}
  {@const isPossible = moved(now.calls, index, end, byMs) !== undefined}
  <button
    class="action"
    type="button"
    aria-label={name}
    aria-disabled={!isPossible}
    tabindex={key === stopNow ? 0 : -1}
    onfocus={() => (stop = key)}
    onkeydown={(event) => rove(event, list, 'row')}
    onclick={() => isPossible && act({ do: 'move', call: index, end, byMs })}
  >
    {byMs < 0 ? '−' : '+'}
  </button>
{/snippet}

<SingleCopy state={now} lengthMs={LINE_MS} />

<ul bind:this={list}>
  {#each now.calls as call, index (index)}
    <li class="ui-row">
      <p class="ui-mono ui-row">
        <b>{call.client}</b>
        {#if call.kind === 'put'}
          put x = {call.value}
        {:else}
          <label class="ui-field">
            get x →
            <select
              class="control control-mono"
              value={call.value ?? ''}
              aria-label="Result of {nameOf(call)} at {call.fromMs} ms"
              onchange={({ currentTarget }) =>
                act({ do: 'answer', call: index, value: currentTarget.value || null })}
            >
              {#each answers as value (value)}<option value={value ?? ''}>
                  {value ?? 'nothing'}
                </option>{/each}
            </select>
          </label>
        {/if}
      </p>
      {#each ENDS as end (end)}
        {@const ms = endMs(call, end)}
        <div class="ui-field" role="group" aria-label="{END_LABELS[end]} of {nameOf(call)}">
          <span>{END_LABELS[end]}</span>
          {#if ms === null}
            <span class="ui-mono">never</span>
          {:else}
            {@render step(index, end, -1, `${END_LABELS[end]} of ${nameOf(call)} earlier`)}
            <output class="ui-mono">{ms}</output>
            {@render step(index, end, 1, `${END_LABELS[end]} of ${nameOf(call)} later`)}
          {/if}
        </div>
      {/each}
    </li>
  {/each}
</ul>

<style>
li {
  --gap: var(--space-1) var(--space-3);

  justify-content: space-between;
  padding-block: var(--space-1);
  border-block-start: 1px solid var(--line);
}

p {
  flex: 1 1 18rem;
}

li > div {
  --gap: var(--space-1);

  min-width: 9rem;
}

.action {
  justify-content: center;
  min-width: var(--target);
  padding: 0;
}

output {
  min-width: 2ch;
  text-align: center;
}
</style>

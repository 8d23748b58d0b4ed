<script lang="ts">
// One transaction's statements, with those that have completed and the one that is waiting.
import type { Snippet } from 'svelte';
import { type LockView, nameOf } from './run.ts';

interface Props {
  view: LockView;
  transaction: number;
  title?: string | undefined;
  /** The last line, at which the transaction releases its locks. */
  end?: string;
  /** Makes each statement a button that moves it up, or the first one down. */
  onmove?: (position: number) => void;
  children?: Snippet;
}
let { view, transaction, title, end = 'COMMIT', onmove, children }: Props = $props();

const SIGNS = { done: '✓', waiting: '…', next: '▸', later: '' } as const;

const statements = $derived(view.programs[transaction] ?? []);

function stateOf(position: number): keyof typeof SIGNS {
  const { status, done } = view.progress[transaction]!;
  if (position !== done) return position < done ? 'done' : 'later';
  return status === 'waiting' ? 'waiting' : 'next';
}
</script>

{#snippet line(text: string, position: number)}
  <span class="sign" aria-hidden="true">{SIGNS[stateOf(position)]}</span>
  <span class="text">{text}<span class="sr-only">: {stateOf(position)}</span></span>
{/snippet}

<div
  class="card ui-stack"
  data-part={nameOf(transaction)}
  role="group"
  aria-label={nameOf(transaction)}
>
  <p><b>{nameOf(transaction)}</b> {title}</p>
  <ol>
    {#each statements as statement, position (statement.text ?? statement.verb + statement.row)}
      {const text = $derived(statement.text ?? `${statement.verb} ${statement.row}`)}
      <li data-state={stateOf(position)}>
        {#if onmove}
          <button
            class="ui-pressable"
            type="button"
            aria-label="Move {text} {position === 0 ? 'down' : 'up'}"
            onclick={() => onmove(position)}
          >
            {@render line(text, position)}{position === 0 ? '↓' : '↑'}
          </button>
        {:else}
          {@render line(text, position)}
        {/if}
      </li>
    {/each}
    <li data-state={stateOf(statements.length)}>{@render line(end, statements.length)}</li>
  </ol>
  {@render children?.()}
</div>

<style>
.card {
  --gap: var(--space-1);
  align-content: start;
  padding: var(--card-pad, var(--space-2));
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
}

li,
button {
  display: flex;
  align-items: center;
  font: var(--statement-size, var(--text-label)) / 1.55 var(--font-mono);
  white-space: nowrap;
}

button {
  flex: 1;
  min-height: var(--target);
  padding: 0 2px 0 0;
  border: 1px solid var(--line-strong);
  text-align: start;
}

.sign {
  flex: none;
  width: 1em;
  text-align: center;
}

.text {
  flex: 1;
}

[data-state='done'] {
  color: var(--ink-soft);
}

[data-state='next'] {
  background: var(--band);
  font-weight: 700;
}

[data-state='waiting'] {
  outline: var(--stroke) dashed;
  outline-offset: -1px;
  font-weight: 700;
  color: var(--x-intent);
}
</style>

<script lang="ts">
// The most recent statements of both connections. The panels below describe the last one.
import { counted } from '../counted.ts';
import type { StatementState } from '../state.ts';

const SHOWN = 4;

let { statements }: { statements: readonly StatementState[] } = $props();

const latest = $derived(statements.at(-1));
const failure = $derived(latest?.outcome?.failure);

/** Splits a text around the token at `offset`. The end of the text is marked by a space. */
function around(text: string, offset: number): [string, string, string] {
  const token = /^(\w+|\S)/u.exec(text.slice(offset))?.[0] ?? '';
  return [text.slice(0, offset), token || '\u00a0', text.slice(offset + token.length)];
}

function summaryOf({ outcome, keysRead }: StatementState): string {
  if (outcome?.failure) return outcome.failure.code === 'FERRIS_CONFLICT' ? 'conflict' : 'error';
  return outcome && keysRead === 0 ? 'done' : `${counted(keysRead, 'key')} read`;
}
</script>

<div class="transcript">
  <ol aria-label="Recent statements">
    {#each statements.slice(-SHOWN) as statement, index (index)}
      <li class:latest={statement === latest} class:failed={statement.outcome?.failure}>
        <b>{statement.who}</b>
        {#if statement === latest && failure?.offset !== undefined}
          {@const [before, token, after] = around(statement.text, failure.offset)}
          <span class="text">{before}<mark>{token}</mark>{after}</span>
        {:else}
          <span class="text">{statement.text}</span>
        {/if}
        <span class="summary">{summaryOf(statement)}</span>
      </li>
    {/each}
  </ol>
  {#if failure}<p class="failure"><b>{failure.code}</b>: {failure.message}</p>{/if}
</div>

<style>
.transcript {
  background: var(--band);
  font-size: var(--text-label);
  line-height: 1.4;
}

ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
  padding: 2px var(--space-2);
  border-inline-start: 3px solid transparent;
}

.text {
  flex: 1;
  min-width: 0;
  overflow: hidden;
  font-family: var(--font-mono);
  font-variant-ligatures: none;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.summary {
  font-variant-numeric: tabular-nums;
  font-weight: 600;
  white-space: nowrap;
}

.latest {
  padding-block: var(--space-1);
  background: var(--accent-wash);
  border-color: var(--c-current);
}

.latest .text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.failed .summary,
.failure b {
  color: var(--wrong);
}

mark {
  background: var(--wrong);
  color: var(--on-solid);
  text-decoration-line: underline;
  text-decoration-style: wavy;
}

.failure {
  margin: 0;
  padding: var(--space-1) var(--space-2);
  border-inline-start: 3px solid var(--wrong);
  overflow-wrap: anywhere;
}
</style>

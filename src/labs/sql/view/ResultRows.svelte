<script lang="ts">
// The rows that a statement returned, the number that it changed, or its error.

import { counted } from '../../../kit/text/format.ts';
import { bare } from '../../../systems/sql/events.ts';
import { shortened } from '../advice.ts';
import type { StatementState } from '../state.ts';
import { tokensOf } from '../tokens.ts';

let { statement }: { statement: StatementState | undefined } = $props();

const outcome = $derived(statement?.outcome);

/** Splits a text around the token at `offset`. The end of the text is marked by a space. */
function around(text: string, offset: number): [string, string, string] {
  const token = tokensOf(text.slice(offset))[0]?.[0] ?? '';
  return [text.slice(0, offset), token || '\u00a0', text.slice(offset + token.length)];
}
</script>

{#if outcome === undefined}
  Press <b>Run</b>, and the rows appear here.
{:else if outcome.failure}
  {const { code, message, offset } = $derived(outcome.failure)}
  {#if statement && offset !== undefined}
    {const [before, token, after] = $derived(around(statement.text, offset))}
    <p class="ui-mono verbatim">{shortened(before)}<mark>{token}</mark>{shortened(after)}</p>
  {/if}
  <p><b class="ui-bad">{code}</b>: {message}</p>
{:else if outcome.columns.length === 0}
  {outcome.changes > 0 ? `${counted(outcome.changes, 'row')} changed.` : 'The statement succeeded.'}
  {#if statement && /^CREATE\b.*\b(SMALL|BIG)?SERIAL\s+(PRIMARY|NOT)\b/is.test(statement.text)}
    However, <code>SERIAL</code> generates no values here. Use <code>INTEGER PRIMARY KEY</code>.
  {/if}
{:else}
  <table>
    <thead>
      <tr>
        {#each outcome.columns as name, index (index)}<th>{name}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each outcome.rows as row, index (index)}
        <tr>
          {#each row as literal, column (column)}
            <td class={{ null: literal === 'NULL' }}>{bare(literal).replaceAll("''", "'")}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  {#if outcome.rowCount > outcome.rows.length}Only the first {outcome.rows.length} rows are shown.{/if}
{/if}
{#if outcome?.isRolledBack}This run was only a measurement, so it was rolled back.{/if}

<style>
table {
  min-width: 100%;
  border-collapse: collapse;
  font: var(--text-min) / 1.5 var(--font-mono);
}

th {
  position: sticky;
  top: -4px; /* the panel's padding */
  background: var(--surface);
}

th,
td {
  padding: 0 var(--space-2) 0 0;
  text-align: start;
  white-space: pre;
}

mark {
  background: var(--wrong);
  color: var(--on-solid);
  text-decoration: underline;
  text-decoration-style: wavy;
}

.null {
  color: var(--ink-soft);
  font-style: italic;
}
</style>

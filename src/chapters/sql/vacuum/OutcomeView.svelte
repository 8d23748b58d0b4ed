<svelte:options css="injected" />

<script lang="ts">
// PostgreSQL's response to one statement. The build never renders this component, and would drop
// its styles, so its script contains them.
import { type Outcome, ROWS_MAX } from './session.ts';

let { outcome }: { outcome: Outcome } = $props();
const { lines, table, error } = $derived(outcome);
</script>

{#if lines.length > 0}<p class="report ui-mono ui-break">{lines.join('\n')}</p>{/if}
{#if error}<p class="report ui-mono ui-break ui-bad">{error}</p>{/if}
{#if table}
  <table class="ui-table ui-mono" aria-live="off">
    <thead>
      <tr>
        {#each table.columns as column, index (index)}<th>{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each table.rows as row, index (index)}
        <tr>
          {#each row as cell, column (column)}<td>{cell}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
  {#if table.isCut}<p class="ui-note">Only the first {ROWS_MAX} rows are shown.</p>{/if}
{/if}

<style>
.report {
  white-space: pre-wrap;
}

table {
  white-space: pre;
}
</style>

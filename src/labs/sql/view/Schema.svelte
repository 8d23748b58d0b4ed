<script lang="ts">
// The tables and views, each of which unfolds to its columns and indexes.
import { counted } from '../counted.ts';
import type { Relation } from '../events.ts';

/** A shorter list needs no filter. */
const FILTERED_MIN = 7;

let { schema, onrun }: { schema: readonly Relation[]; onrun: (text: string) => void } = $props();

let filter = $state('');

const hasFilter = $derived(schema.length >= FILTERED_MIN);
const wanted = $derived(hasFilter ? filter.trim().toLowerCase() : '');
const matches = ({ name }: { name: string }) => name.toLowerCase().includes(wanted);
const shown = $derived([
  ...schema.filter(matches),
  ...schema.filter((relation) => !matches(relation) && relation.columns.some(matches)),
]);

function noteOf(relation: Relation): string {
  const { columns, indexes, rowCount, viewSql } = relation;
  if (!matches(relation)) return `has ${columns.find(matches)?.name}`;
  if (viewSql !== undefined) return 'view';
  if (indexes.length === 0) return counted(rowCount, 'row');
  return `${counted(rowCount, 'row')}, ${counted(indexes.length, 'index', 'indexes')}`;
}
</script>

{#if hasFilter}
  <label class="ui-field">
    Find a table or column
    <input class="sql-text" type="search" autocapitalize="off" bind:value={filter} />
  </label>
{/if}
<div class="list ui-columns" style:--gap="0 var(--space-6)">
  {#each shown as relation (relation.name)}
    <details>
      <summary>
        <b class="ui-mono">{relation.name}</b>
        <span class="ui-note">{noteOf(relation)}</span>
      </summary>
      <ul class="ui-mono">
        {#each relation.columns as { name, definition } (name)}
          <li>{name} <span class="ui-small">{definition}</span></li>
        {/each}
        {#each relation.indexes as { name, definition }, index (index)}
          <li><b>Index</b> {name} <span class="ui-small">{definition}</span></li>
        {/each}
        {#if relation.viewSql}<li>{relation.viewSql}</li>{/if}
      </ul>
      <button class="action" type="button" onclick={() => onrun(relation.preview)}>
        Show the first rows
      </button>
    </details>
  {:else}
    {wanted ? 'No table or column has such a name.' : 'The database has no tables.'}
  {/each}
</div>

<style>
input {
  flex: 1;
  min-width: 0;
  max-width: 20rem;
}

.list {
  max-height: 24rem;
  overflow: auto;
}

details {
  border-block-end: 1px solid var(--line);
}

summary {
  padding-block: calc((var(--target) - 1.35em) / 2);
  outline-offset: -2px;
}

summary span {
  display: inline-block;
}

li {
  padding-inline-start: var(--space-4);
  text-indent: calc(-1 * var(--space-4));
}

.action {
  margin-block: var(--space-2);
}
</style>

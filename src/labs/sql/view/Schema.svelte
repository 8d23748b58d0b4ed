<script lang="ts">
// The tables and views, each of which unfolds to its columns and indexes.
import { counted } from '../../../kit/text/format.ts';
import type { Relation } from '../events.ts';
import { isPending, type LabState } from '../state.ts';
import Panel from './Panel.svelte';

/** A shorter list needs no filter. */
const FILTERED_MIN = 7;
/** A list of this length has room for the names of the columns. */
const SHORT_MAX = 3;

let { lab, onrun }: { lab: LabState; onrun: (text: string) => void } = $props();

let filter = $state('');

const { schema } = $derived(lab);
const hasFilter = $derived(schema.length >= FILTERED_MIN);
const isShort = $derived(schema.length <= SHORT_MAX);
const tableCount = $derived(counted(schema.filter(({ viewSql }) => !viewSql).length, 'table'));
const wanted = $derived(hasFilter ? filter.trim().toLowerCase() : '');
const matches = ({ name }: { name: string }) => name.toLowerCase().includes(wanted);
const shown = $derived([
  ...schema.filter(matches),
  ...schema.filter((relation) => !matches(relation) && relation.columns.some(matches)),
]);

function noteOf(relation: Relation): string {
  const { columns, rowCount, viewSql } = relation;
  if (!matches(relation)) return `has ${columns.find(matches)?.name}`;
  if (viewSql !== undefined) return 'view';
  return isPending(lab, relation.name) ? 'not loaded yet' : counted(rowCount, 'row');
}
</script>

<Panel title="Tables" note={hasFilter ? '' : tableCount}>
  {#snippet tool()}
    {#if hasFilter}
      <input
        class="sql-text"
        type="search"
        aria-label="Find a table or column"
        placeholder="Find in {tableCount}"
        autocapitalize="off"
        autocorrect="off"
        spellcheck="false"
        bind:value={filter}
      />
    {/if}
  {/snippet}
  <div
    class="list ui-columns"
    style:--column={isShort ? '100%' : '10.5rem'}
    style:--gap="0 var(--space-3)"
  >
    {#each shown as relation (relation.name)}
      <details>
        <summary>
          <b class="ui-mono">{relation.name}</b>
          <span class="ui-note">{noteOf(relation)}</span>
          {#if isShort}<span class="names ui-mono">
              {relation.columns.map(({ name }) => name).join(', ')}
            </span>{/if}
        </summary>
        <ul class="ui-mono">
          {#each relation.columns as { name, definition } (name)}
            <li>{name} <span class="ui-small">{definition}</span></li>
          {/each}
          {#each relation.indexes as { name, definition }, index (index)}
            <li class="long">
              <b>Index</b>
              {name} <span class="ui-small verbatim">{definition}</span>
            </li>
          {/each}
          {#if relation.viewSql}<li class="long verbatim">{relation.viewSql}</li>{/if}
        </ul>
        <button class="action" type="button" onclick={() => onrun(relation.preview)}>
          Show the first rows
        </button>
      </details>
    {:else}
      {wanted ? 'No table or column has such a name.' : 'The database has no tables.'}
    {/each}
  </div>
</Panel>

<style>
input {
  width: 14rem;
  min-height: var(--row);
  padding-block: 0;
  margin-block-end: 2px;
  font-family: var(--font-ui);
}

::placeholder {
  color: var(--ink-soft);
}

.list {
  grid-template-columns: repeat(auto-fill, minmax(var(--column), 1fr));
}

input,
.list {
  --row: var(--target);
}

@media (pointer: fine) {
  input,
  .list {
    --row: 1.5rem;
  }
}

details[open],
.long {
  grid-column: 1 / -1;
}

details {
  border-block-end: 1px solid var(--line);
}

summary {
  padding-block: calc((var(--row) - 1.35em) / 2);
  outline-offset: -2px;
}

summary span {
  display: inline-block;
}

summary .names {
  display: block;
  padding-inline-start: var(--space-4);
}

details[open] .names {
  display: none;
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(10.5rem, 1fr));
  column-gap: var(--space-3);
}

li {
  padding-inline-start: var(--space-4);
  text-indent: calc(-1 * var(--space-4));
}

.action {
  margin-block: var(--space-2);
}
</style>

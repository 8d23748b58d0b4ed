<script lang="ts">
// The stage of the retention figure: a table with a column per key and a row per entry, newest
// first. Each snapshot is a line that separates two groups of versions.
import { RETENTION_KEYS, type RetentionEntry, type RetentionState } from './retention-scenario.ts';

let { state }: { state: RetentionState } = $props();

const ROWS_MAX = 12;

type Row =
  | { readonly kind: 'entry'; readonly entry: RetentionEntry }
  | { readonly kind: 'snapshot'; readonly sequence: number };

const rows = $derived.by(() => {
  const entries = state.entries.slice(0, ROWS_MAX).map((entry): Row => ({ kind: 'entry', entry }));
  // Snapshots at the same sequence number see the same data, so they share a line.
  const lines = [...new Set(state.snapshots)].map((sequence): Row => ({
    kind: 'snapshot',
    sequence,
  }));
  // A snapshot sees the entry with its own sequence number, so it is drawn above that entry.
  return [...entries, ...lines].sort((a, b) => heightOf(b) - heightOf(a));
});
const heightOf = (row: Row) => (row.kind === 'entry' ? row.entry.sequence : row.sequence + 0.5);
function snapshotsAt(sequence: number): string {
  const { length } = state.snapshots.filter((one) => one === sequence);
  return length === 1 ? 'snapshot' : `${length} snapshots`;
}
const whyOf = (entry: RetentionEntry) =>
  state.judged.find(({ sequence }) => sequence === entry.sequence)?.why;
const placeOf = (level: number) => (level < 0 ? 'in memory' : `level ${level}`);
const conceptOf = ({ fate, level }: RetentionEntry) =>
  fate === 'dropped' ? 'lost' : level < 0 ? 'volatile' : 'durable';
</script>

<table class="ui-table">
  <thead>
    <tr>
      <th scope="col" class="number" title="sequence number">seq.</th>
      {#each RETENTION_KEYS as key (key)}<th scope="col" class="key">{key}</th>{/each}
      <th scope="col">location</th>
      <th scope="col">compaction’s decision</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.kind === 'entry' ? row.entry.sequence : `s${row.sequence}`)}
      {#if row.kind === 'snapshot'}
        <tr class="line" data-part="snapshot">
          <td colspan={RETENTION_KEYS.length + 3}>{snapshotsAt(row.sequence)} at {row.sequence}</td>
        </tr>
      {:else}
        {@const { entry } = row}
        {@const why = whyOf(entry)}
        <tr data-fate={entry.fate} data-part="entry-{entry.sequence}">
          <th scope="row" class="number">{entry.sequence}</th>
          {#each RETENTION_KEYS as key (key)}
            <td class="key">
              {#if key === entry.key}
                <span class="shape ui-cell" data-concept={conceptOf(entry)}>
                  <span>{entry.isDelete ? 'delete' : 'put'}</span>
                </span>
              {/if}
            </td>
          {/each}
          <td>{entry.fate === 'dropped' ? 'gone' : placeOf(entry.level)}</td>
          <td class="why">
            {#if why}<b>{entry.fate}</b>: {why}{/if}
          </td>
        </tr>
      {/if}
    {:else}
      <tr><td colspan={RETENTION_KEYS.length + 3}>No entries yet.</td></tr>
    {/each}
  </tbody>
</table>

<style>
.key {
  width: 4rem;
  padding: 1px;
  text-align: center;
}

.number {
  width: 2.5rem;
}

.line td {
  color: var(--accent);
  border-block-end: 2px dashed var(--accent);
}

/* On a phone, the decision moves below its entry. */
@container figure (width < 40rem) {
  tr:not(.line) {
    display: grid;
    grid-template-columns: 2.5rem repeat(4, minmax(0, 1fr)) 5.25rem;
    border-block-end: 1px solid var(--line);
  }

  tr:not(.line) > * {
    width: auto;
    border: 0;
  }

  thead th:last-child {
    display: none;
  }

  .why {
    grid-column: 2 / -1;
    padding-block: 0;
  }
}
</style>

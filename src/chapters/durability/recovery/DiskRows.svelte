<script lang="ts">
// A table of the database's files. Each row shows a file's contents on disk and, optionally, what
// recovery finds in it.
import type { DiskBox, DiskRow } from './disk-rows.ts';

interface Props {
  rows: readonly DiskRow[];
  /** The files after recovery, in the same order as `rows`. */
  found?: readonly DiskRow[];
  /** The file position that the current event refers to. */
  current?: { readonly file: string; readonly offset?: number } | undefined;
  title: string;
  foundTitle?: string;
}
let { rows, found, current, title, foundTitle = '' }: Props = $props();

function isCurrent(row: DiskRow, box: DiskBox): boolean {
  const at = current?.offset;
  return (
    row.file === current?.file && at !== undefined && at >= box.offset && at < box.offset + box.size
  );
}

const NAMED: Record<DiskRow['named'], string> = {
  durable: 'its name is durable',
  volatile: 'its name is not synced yet',
  deleted: 'deleted, but the directory is not synced yet',
  lost: 'its name is lost',
  absent: 'not created yet',
};
</script>

{#snippet cell(row: DiskRow | undefined, isFound: boolean)}
  <div class="boxes">
    {#each row?.boxes ?? [] as box (box.key)}
      <span
        class="shape box"
        data-concept={box.concept}
        data-idle={box.idle ? '' : undefined}
        data-current={row && !isFound && isCurrent(row, box) ? '' : undefined}
        title={box.title}
      >
        <span>{box.label}</span>
      </span>
    {/each}
    {#if row?.note && isFound}<span class="note">{row.note}</span>{/if}
  </div>
{/snippet}

<table data-columns={found ? 2 : 1}>
  <thead>
    <tr>
      <th scope="col"><span class="sr-only">file</span></th>
      <th scope="col">{title}</th>
      {#if found}<th scope="col">{foundTitle}</th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each rows as row, index (row.file)}
      <tr
        data-named={row.named}
        data-log={row.file.endsWith('.wal') ? '' : undefined}
        data-current={row.file === current?.file ? '' : undefined}
      >
        <th scope="row" title={NAMED[row.named]}>
          {row.file}<span class="sr-only">, {NAMED[row.named]}</span>
        </th>
        <td>{@render cell(row, !found)}</td>
        {#if found}<td class="found">{@render cell(found[index], true)}</td>{/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  display: table;
  width: 100%;
  margin: 0;
  border-collapse: collapse;
  table-layout: fixed;
  font-size: var(--text-label);
  line-height: 1.2;
}

th,
td {
  height: 2.25rem;
  padding: 0 var(--space-2) 0 0;
  border: 0;
  font-weight: 400;
  text-align: start;
  vertical-align: middle;
}

thead th {
  height: 1.75rem;
  border-bottom: 1px solid var(--line-strong);
  color: var(--ink-soft);
}

thead th:first-child {
  width: 6.75rem;
}

[data-columns='2'] thead th:nth-child(2) {
  width: 10rem;
}

tbody th {
  padding-inline-start: var(--space-2);
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

tbody tr:nth-child(odd) {
  background: var(--band);
}

tbody tr[data-current] th {
  box-shadow: inset 3px 0 var(--c-current);
}

/* The style of a file name shows the state of its directory entry. */
[data-named='absent'] th {
  color: var(--ink-soft);
}

[data-named='volatile'] th {
  text-decoration: underline;
  text-decoration-color: var(--c-volatile);
  text-decoration-style: dashed;
  text-decoration-thickness: 1.5px;
  text-underline-offset: 0.25em;
}

:is([data-named='deleted'], [data-named='lost']) th {
  text-decoration: line-through;
}

.found {
  padding-inline-start: var(--space-2);
  border-inline-start: 1px solid var(--line-strong);
}

.boxes {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  align-items: center;
}

.box {
  display: grid;
  place-items: center;
  min-width: 1.45rem;
  height: 1.6rem;
  padding-inline: 0.35em;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  white-space: nowrap;
}

.box[data-idle][data-concept='durable'] {
  background: none;
  color: var(--ink);
}

.box[data-concept='lost'] span {
  padding-inline: 0.2em;
  background: var(--surface);
  text-decoration: line-through;
}

.box[data-current] {
  position: relative;
}

.note {
  padding-inline-start: 2px;
  color: var(--ink-soft);
}

/* On narrow screens, a file's two cells appear side by side below its name. */
@container figure (width < 40rem) {
  [data-columns='2'] :is(thead, tbody),
  table[data-columns='2'] {
    display: block;
  }

  [data-columns='2'] tr {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }

  [data-columns='2'] thead th:first-child {
    display: none;
  }

  [data-columns='2'] thead th:nth-child(2) {
    width: auto;
  }

  [data-columns='2'] :is(th, td) {
    height: auto;
    padding: 0 var(--space-1) 3px var(--space-2);
  }

  [data-columns='2'] td {
    min-height: calc(1.6rem + 3px);
  }

  /* Reserve a line for a log's recovery note, even when there is none. */
  [data-columns='2'] [data-log] td {
    min-height: calc(1.6rem + 2px + 1.2em + 3px);
  }

  [data-columns='2'] tbody th {
    grid-column: 1 / -1;
    padding-block: 3px 1px;
  }

  [data-columns='1'] thead th:first-child {
    width: 6.75rem;
  }

  .box {
    min-width: 1.4rem;
    padding-inline: 0.25em;
  }
}
</style>

<script lang="ts">
// A table of the database's files. Each row shows a file's contents on disk and, optionally, what
// recovery finds in it.
import Medium from '../../../kit/draw/Medium.svelte';
import type { DiskBox, DiskRow } from './disk-rows.ts';

interface Props {
  rows: readonly DiskRow[];
  /** The files after recovery, in the same order as `rows`. */
  found?: readonly DiskRow[];
  /** The file position that the current event refers to. */
  current?: { readonly file: string; readonly offset?: number } | undefined;
}
let { rows, found, current }: Props = $props();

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
  <div class="ui-cells">
    {#each row?.boxes ?? [] as box (box.key)}
      <span
        class="shape ui-cell"
        data-concept={box.concept}
        data-idle={box.idle ? '' : undefined}
        data-current={row && !isFound && isCurrent(row, box) ? '' : undefined}
        title={box.title}
      >
        <span>{box.label}</span>
      </span>
    {/each}
    {#if row?.note && isFound}<span class="ui-note">{row.note}</span>{/if}
  </div>
{/snippet}

<Medium
  kind="disk"
  note={found ? 'at the power cut, and as recovery finds it' : 'files in the order read'}
>
  <table class="ui-table">
    <tbody>
      {#each rows as row, index (row.file)}
        <tr
          data-named={row.named}
          data-part={row.named === 'absent' ? undefined : row.file.split('.')[1]}
        >
          <th
            class="ui-mono"
            class:current={row.file === current?.file}
            scope="row"
            title={NAMED[row.named]}
          >
            {row.file}<span class="sr-only">, {NAMED[row.named]}</span>
          </th>
          <td>{@render cell(row, !found)}</td>
          {#if found}<td>{@render cell(found[index], true)}</td>{/if}
        </tr>
      {/each}
    </tbody>
  </table>
</Medium>

<style>
table {
  table-layout: fixed;
}

th {
  width: 6.75rem;
  height: 2.375rem;
  padding-inline: var(--space-1) 0;
  font-weight: 400;
}

/* The newest log has room for a second line, with recovery's note. */
tr:last-child {
  height: 3.75rem;
}

td + td {
  width: 50%;
}

.current {
  box-shadow: inset 3px 0 var(--c-current);
}

/* The style of a file name shows the state of its directory entry. */
[data-named='absent'] th {
  color: var(--ink-soft);
}

[data-named='volatile'] th {
  text-decoration: underline;
  text-decoration-style: dashed;
  text-decoration-color: var(--c-volatile);
  text-decoration-thickness: 1.5px;
  text-underline-offset: 0.25em;
}

:is([data-named='deleted'], [data-named='lost']) th {
  text-decoration: line-through;
}

.ui-cells {
  align-items: center;
}

[data-idle][data-concept='durable'] {
  background: none;
  color: var(--ink);
}
</style>

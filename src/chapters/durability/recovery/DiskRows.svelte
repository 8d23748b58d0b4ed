<script lang="ts">
// A table of the database's files, with the contents of each.
import Medium from '../../../kit/draw/Medium.svelte';
import type { DiskBox, DiskRow } from './disk-rows.ts';

interface Props {
  rows: readonly DiskRow[];
  /** The file position that the current event refers to. */
  current?: { readonly file: string; readonly offset?: number } | undefined;
}
let { rows, current }: Props = $props();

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

<Medium kind="disk" note="files in the order read">
  <table class="ui-table">
    <tbody>
      {#each rows as row (row.file)}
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
          <td>
            <div class="ui-cells">
              {#each row.boxes as box (box.key)}
                <span
                  class="shape ui-cell"
                  data-concept={box.concept}
                  data-idle={box.idle ? '' : undefined}
                  data-current={isCurrent(row, box) ? '' : undefined}
                  title={box.title}
                >
                  <span>{box.label}</span>
                </span>
              {/each}
            </div>
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</Medium>

<style>
table {
  table-layout: fixed;
}

/* The rows shrink so that eight files fit beside the text. */
tr {
  --row: clamp(1.5rem, (var(--stage-room, 100rem) - 11rem) / 8, 2.375rem);
  height: var(--row);
}

tr > *,
.ui-cell {
  padding-block: 0;
}

.ui-cell {
  min-width: 1.5rem;
  min-height: calc(var(--row) * 0.8);
}

th {
  width: 6.75rem;
  padding-inline: var(--space-1) 0;
  font-weight: 400;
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

[data-idle][data-concept='durable'] {
  background: none;
  color: var(--ink);
}
</style>

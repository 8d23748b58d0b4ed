<script lang="ts">
// An accessible table of the logs of the reader's servers. A cell names an entry's command and term.
import '../../../kit/styles/messages.css';
import type { Snippet } from 'svelte';
import type { LogCell, LogTable } from './log-table.ts';

interface Props {
  table: LogTable;
  /** A note in the top left corner. */
  corner?: string | undefined;
  /** Content below each server's log. */
  below?: Snippet<[server: number]> | undefined;
}
let { table, corner, below }: Props = $props();

const { columns, rows, notableIndex, isDense } = $derived(table);

/** Scrolls until the notable column is the last but one in view. */
function followNotable(scroller: HTMLElement): void {
  const column = scroller.querySelector<HTMLElement>(`[data-index="${notableIndex}"]`);
  if (column)
    scroller.scrollLeft = column.offsetLeft + 2.1 * column.offsetWidth - scroller.clientWidth;
}

/** While the logs overflow and have the focus, the arrow keys scroll them instead of the run. */
function keepArrows(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const { scrollWidth, clientWidth } = event.currentTarget;
  if (scrollWidth > clientWidth && event.key.startsWith('Arrow')) event.stopPropagation();
}
</script>

{#snippet entry(cell: LogCell)}
  <span class="entry" data-kind={cell.kind} data-reach={cell.reach} title={cell.description}>
    {#if cell.term !== undefined}<b aria-hidden="true">
        <span class="word">term&nbsp;</span>{cell.term}
      </b>{/if}
    <small class="label ui-ellipsis" aria-hidden="true">{cell.label}</small>
    <span class="sr-only">{cell.description}</span>
    {#if cell.replacedTerm}<i title="replaced an entry from term {cell.replacedTerm}">
        {cell.replacedTerm}
      </i>{/if}
  </span>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (long logs scroll, by keys too) -->
<div
  class="scroller"
  role="group"
  aria-label="Logs"
  tabindex="0"
  {@attach followNotable}
  onkeydowncapture={keepArrows}
>
  <table
    class={['matrix', { dense: isDense, empty: columns.length === 0 }]}
    style:--columns={columns.length}
  >
    <caption class="sr-only">The log of each server</caption>
    <thead>
      <tr>
        <th scope="col">{corner}<span class="sr-only">Server</span></th>
        {#each columns as index (index)}
          <th scope="col" data-index={index}>{isDense ? '' : 'index '}{index}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { id, name, isDown, isLeader, status, cells } (id)}
        <tr class={{ down: isDown, leader: isLeader }}>
          <th scope="row" data-part="node-{id}">
            <span class="node" data-node={id} data-down={isDown ? '' : undefined}>{name}</span>
            <span class="role">{status.join('\n')}</span>
          </th>
          {#each cells as cell, i (columns[i])}
            <td>
              {#if cell.kind !== 'none'}{@render entry(cell)}{/if}
            </td>
          {/each}
        </tr>
        {#if below}
          <tr>
            <td colspan={columns.length + 1}><div class="below">{@render below(id)}</div></td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
</div>

<style>
.scroller {
  position: relative;
  padding: 0 4px;
  overflow: auto hidden;
  container: logs / inline-size;
  isolation: isolate;
  scrollbar-width: thin;
}

.matrix {
  --head-width: 8rem;
  --c-lost: var(--wrong);
  --column-width: 6.8rem;

  width: calc(var(--head-width) + var(--columns) * var(--column-width));
  table-layout: fixed;
  border-collapse: separate;
  border-spacing: 2px;
  font-size: var(--text-min);
  line-height: 1.05;
}

th,
td {
  padding: 0;
  text-align: center;
  vertical-align: top;
}

thead th {
  font-weight: 400;
  line-height: 1;
  color: var(--ink-soft);
}

th:first-child {
  position: sticky;
  left: -4px;
  z-index: 1;
  width: var(--head-width);
  background: var(--surface);
  font-family: inherit;
  text-align: start;
}

tbody th {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  padding-inline-start: 3px;
  overflow: hidden;
  font-weight: 400;
}

tbody th,
tbody td:not([colspan]),
.entry {
  height: 1.8rem;
}

.node {
  flex: none;
  width: 1.4rem;
  height: 1.4rem;
  outline-offset: -2px;
}

.role {
  white-space: pre;
  color: var(--ink-soft);
}

.role::first-line {
  font-weight: 700;
  color: var(--ink);
}

.entry {
  position: relative;
  display: grid;
  padding-inline-start: 4px;
  align-content: center;
  background: color-mix(in srgb, var(--s-committed) 14%, var(--surface));
  border: var(--stroke) solid var(--s-committed);
}

.entry small {
  font-size: inherit;
}

.entry[data-kind='entry'][data-reach='committed'] {
  background: var(--s-committed);
  color: var(--on-solid);
}

.entry i {
  position: absolute;
  inset-block-start: -5px;
  inset-inline-end: -2px;
  padding-inline: 2px;
  background: var(--surface);
  font-family: var(--font-mono);
  font-style: normal;
  line-height: 1;
  text-decoration: line-through;
  color: var(--c-lost);
}

.entry[data-kind='ghost'] {
  background: linear-gradient(
      to top right,
      transparent calc(50% - 0.8px),
      var(--c-lost) calc(50% - 0.8px) calc(50% + 0.8px),
      transparent calc(50% + 0.8px)
    )
    var(--surface);
  border-color: var(--c-lost);
  color: var(--ink-soft);
}

.matrix .down .entry:not([data-reach='committed']) {
  background: var(--surface);
}

.below {
  position: sticky;
  left: 0;
  width: calc(100cqw - 4px);
  padding-inline-start: 1.85rem;
  text-align: start;
}

@container logs (width < 38rem) {
  .dense :is(.word, small) {
    display: none;
  }

  .dense {
    --column-width: 1.65rem;
  }
}

.matrix:not(.dense) {
  --column-width: 3.85rem;
}

.empty {
  --head-width: calc(100cqw - 4px);
}

.word {
  font-weight: 400;
}

.entry[data-kind='entry'][data-reach='appended'] {
  background: none;
  border-color: var(--line-strong);
}

/* The outline stays inside its cell, so that it never touches a neighbor's. */
.scroller .matrix th:global(:is([data-focus], [data-pointed])) {
  outline-offset: -2px;
}
</style>

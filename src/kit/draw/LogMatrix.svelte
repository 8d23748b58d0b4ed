<script lang="ts">
// An accessible table of all servers' Raft logs. Each cell shows an entry's term, colored by that
// term's leader. See log-matrix.ts for the notation.
//
//     <LogMatrix table={layoutMatrix(player.state)} />
import '../styles/cluster.css';
import type { Snippet } from 'svelte';
import type { LogCell, LogTable } from './log-matrix.ts';

interface Props {
  table: LogTable;
  /** Draws low rows without the markers below the entries. */
  isCompact?: boolean;
  /** A note in the top left corner. */
  corner?: string | undefined;
  /** Content below each server's log. */
  below?: Snippet<[server: number]> | undefined;
}
let { table, isCompact = false, corner, below }: Props = $props();

const { columns, rows, notableIndex, isDense } = $derived(table);

function descriptionOf(cell: LogCell): string {
  if (cell.description) return cell.description;
  if (cell.kind === 'snapshot') return 'in the snapshot';
  if (cell.kind === 'ghost') return `term ${cell.term}, lost`;
  const parts = [`term ${cell.term}`, cell.label, cell.reach];
  if (cell.isVolatile) parts.push('not durable');
  if (cell.isApplied) parts.push('applied up to here');
  return parts.filter(Boolean).join(', ');
}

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

{#snippet entry(cell: LogCell, previous: LogCell | undefined)}
  <span
    class="entry"
    data-kind={cell.kind}
    data-reach={cell.reach}
    data-node={cell.author || undefined}
    data-volatile={cell.isVolatile ? '' : undefined}
    title={descriptionOf(cell)}
  >
    {#if cell.kind !== 'snapshot'}
      {#if cell.term !== undefined}<b aria-hidden="true">
          <span class="word ui-small">term&nbsp;</span>{cell.term}
        </b>{/if}
      <small class="ui-small ui-ellipsis" aria-hidden="true">{cell.label}</small>
    {:else if previous?.kind !== 'snapshot'}
      <small class="stands-for ui-small ui-ellipsis" aria-hidden="true">snapshot</small>
    {/if}
    <span class="sr-only">{descriptionOf(cell)}</span>
    {#if cell.replacedTerm}<i title="replaced an entry from term {cell.replacedTerm}">
        {cell.replacedTerm}
      </i>{/if}
  </span>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (long logs scroll, by keys too) -->
<div
  class="scroller"
  role="group"
  aria-label="Logs"
  tabindex="0"
  {@attach followNotable}
  onkeydowncapture={keepArrows}
>
  <table
    class="matrix"
    class:compact={isCompact}
    class:dense={isDense}
    class:empty={columns.length === 0}
    style:--columns={columns.length}
  >
    <caption class="sr-only">The log of each server</caption>
    <thead>
      <tr>
        <th scope="col">{corner}<span class="sr-only">Server</span></th>
        {#each columns as index (index)}
          <th scope="col" data-index={index}>{isCompact && !isDense ? 'index ' : ''}{index}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { id, name, isDown, isLeader, status, cells } (id)}
        <tr data-part="node-{id} snapshot-{id}" class:down={isDown} class:leader={isLeader}>
          <th scope="row">
            <span class="node" data-node={id} data-down={isDown ? '' : undefined}>{name}</span>
            <span class="role">{status.join('\n')}</span>
          </th>
          {#each cells as cell, i (columns[i])}
            <td>
              {#if cell.kind !== 'none'}{@render entry(cell, cells[i - 1])}{/if}
              <span class="markers">
                {#if cell.isApplied}<span class="applied" title="applied up to here"></span>{/if}
                {#if cell.isMatch}<span class="match">match</span>{/if}
                {#if cell.isNext}next{/if}
              </span>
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
  padding: 0 4px 4px;
  overflow: auto hidden;
  container: logs / inline-size;
  isolation: isolate;
  scrollbar-width: thin;
}

.matrix {
  --head-width: 5.6rem;
  --column-width: 2.9rem;

  width: max(100%, var(--head-width) + var(--columns) * var(--column-width));
  table-layout: fixed;
  border-collapse: separate;
  border-spacing: 3px 0;
  font-size: var(--text-min);
}

th,
td {
  padding: 0;
  text-align: center;
  vertical-align: top;
}

thead th {
  font-family: var(--font-mono);
  font-weight: 400;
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

tbody td:not([colspan]) {
  height: 3.75rem;
}

.markers:first-child {
  padding-block-start: 2.55rem;
}

tbody th {
  padding-block: 0.5rem 0;
  font-weight: 400;
  text-align: start;
  white-space: nowrap;
}

.role {
  margin-inline-start: 0.3rem;
  white-space: pre;
  color: var(--ink-soft);
}

.leader .role {
  font-weight: 700;
  color: var(--ink);
}

.entry {
  position: relative;
  display: grid;
  height: 2.55rem;
  max-width: 7rem;
  margin-inline: auto;
  padding-inline-start: 5px;
  align-content: center;
  background: color-mix(in srgb, var(--tone, var(--ink-soft)) 14%, var(--surface));
  border: var(--stroke) solid var(--tone, var(--ink-soft));
  line-height: 1.15;
}

.entry[data-volatile] {
  border-style: dashed;
  background: var(--surface);
}

.entry::before {
  position: absolute;
  inset-block-end: 0;
  inset-inline-start: 0;
  width: 5px;
  content: '';
}

.entry[data-reach='committed']::before {
  height: 100%;
  background: var(--s-committed);
}

.entry[data-reach='replicated']::before {
  height: 50%;
  background: var(--s-replicated);
}

.entry b {
  font-family: var(--font-mono);
  font-size: 0.9375rem;
}

.word {
  font-weight: 400;
}

.stands-for {
  justify-self: center;
  padding-inline: 0.2rem;
  background: var(--surface);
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

.entry[data-kind='snapshot'] {
  background: repeating-linear-gradient(-45deg, var(--line-strong) 0 1px, var(--surface) 1px 5px);
  border-color: var(--line-strong);
}

.markers {
  display: block;
  height: 1.1rem;
  line-height: 1.1rem;
  color: var(--ink-soft);
  white-space: nowrap;
}

.applied {
  display: inline-block;
  width: 0;
  border-inline: 5px solid transparent;
  border-block-end: 7px solid var(--s-committed);
}

.down .entry {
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
  .matrix {
    --head-width: 3.5rem;
  }

  :is(.match, .word, .stands-for),
  .dense small {
    display: none;
  }

  .entry small {
    letter-spacing: -0.03em;
  }

  .role {
    display: block;
    margin: 0;
  }

  .dense {
    --column-width: 1.65rem;

    border-spacing: 1px 0;
  }
}

.matrix.compact {
  --head-width: 8rem;
  --c-lost: var(--wrong);

  width: calc(var(--head-width) + var(--columns) * var(--column-width));
  border-spacing: 2px 2px;

  &:not(.dense) {
    --column-width: 3.85rem;
  }

  &:not(.dense) .word {
    display: inline;
  }

  &.empty {
    --head-width: calc(100cqw - 4px);
  }

  :is(th, td, .entry, .entry b) {
    font-family: inherit;
    font-size: inherit;
    line-height: 1.05;
  }

  tbody th {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    padding: 0;
    overflow: hidden;
  }

  :is(tbody th, tbody td:not([colspan]), .entry) {
    height: 1.8rem;
  }

  .node {
    flex: none;
    width: 1.6rem;
    height: 1.6rem;
    outline-offset: -2px;
  }

  .role::first-line {
    font-weight: 600;
    color: var(--ink);
  }

  .leader .role {
    font-weight: 400;
    color: var(--ink-soft);
  }

  .entry:not([data-kind='ghost']) {
    --tone: var(--s-committed);
  }

  .entry[data-kind='entry'][data-reach='appended'] {
    background: none;
    border-color: var(--line-strong);
  }

  .markers {
    display: none;
  }
}

/* An outline would touch the next row, and the sticky header would cover part of it. */
tbody tr:global([data-focus]),
tbody tr:global([data-focus]) th {
  outline: none;
  background: var(--accent-wash);
}
</style>

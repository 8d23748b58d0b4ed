<script lang="ts">
// An accessible table of all servers' Raft logs. Each cell shows an entry's term, colored by that
// term's leader. See log-matrix.ts for the notation.
//
//     <LogMatrix state={player.state} />
import '../styles/cluster.css';
import type { ClusterState } from '../worlds/projections/cluster.ts';
import { type LogCell, layoutMatrix } from './log-matrix.ts';
import { letterOf } from './nodes.ts';

interface Props {
  state: ClusterState;
  /** Older columns are dropped. A phone shows the last six, or ten narrow ones. */
  columnsMax?: number;
}
let { state: cluster, columnsMax = 14 }: Props = $props();

const layout = $derived(layoutMatrix(cluster, columnsMax));

function spoken(cell: LogCell): string {
  if (cell.what === 'snapshot') return 'in the snapshot';
  if (cell.what === 'ghost') return `term ${cell.term}, lost`;
  const parts = [`term ${cell.term}`, cell.label, cell.reach];
  if (!cell.persisted) parts.push('not durable');
  if (cell.isApplied) parts.push('applied up to here');
  return parts.filter(Boolean).join(', ');
}
</script>

<table class="matrix" data-wide={layout.isWide ? '' : undefined}>
  <caption class="sr-only">The log of each server</caption>
  <thead>
    <tr>
      <th scope="col"><span class="sr-only">Server</span></th>
      {#each layout.columns as index (index)}<th scope="col">{index}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each layout.rows as { node, cells, progress } (node.id)}
      <tr
        data-part="node-{node.id} snapshot-{node.id}"
        data-machine={node.machine}
        data-leader={node.role === 'leader' && node.machine !== 'down' ? '' : undefined}
      >
        <th scope="row">
          <span
            class="node"
            data-node={node.id}
            data-down={node.machine === 'down' ? '' : undefined}
          >
            {letterOf(node.id)}
          </span>
          <span class="role">
            {node.machine === 'down' ? 'down' : node.role === 'leader' ? 'leader' : progress}
          </span>
        </th>
        {#each cells as cell, i (layout.columns[i])}
          <td>
            {#if cell.what !== 'none'}
              <span
                class="entry"
                data-what={cell.what}
                data-reach={cell.reach}
                data-node={cell.author || undefined}
                data-volatile={cell.persisted ? undefined : ''}
                title={spoken(cell)}
              >
                {#if cell.what === 'snapshot'}
                  {#if cells[i - 1]?.what !== 'snapshot'}<small
                      class="stands-for"
                      aria-hidden="true"
                    >
                      snapshot
                    </small>{/if}
                  <span class="sr-only">{spoken(cell)}</span>
                {:else}
                  <b aria-hidden="true"><span class="word">term&nbsp;</span>{cell.term}</b>
                  <small aria-hidden="true">{cell.label}</small>
                  <span class="sr-only">{spoken(cell)}</span>
                {/if}
                {#if cell.replacedTerm}<i title="replaced an entry from term {cell.replacedTerm}">
                    {cell.replacedTerm}
                  </i>{/if}
              </span>
            {/if}
            <span class="places">
              {#if cell.isApplied}<span class="applied" title="applied up to here"></span>{/if}
              {#if cell.isMatch}<span class="match">match</span>{/if}
              {#if cell.isNext}next{/if}
            </span>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
.matrix {
  width: 100%;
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

thead th:first-child {
  width: 5.6rem;
}

tbody td {
  height: 3.75rem;
}

.places:first-child {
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
  color: var(--ink-soft);
}

[data-leader] .role {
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
  font-size: var(--text-min);
  font-weight: 400;
  color: var(--ink-soft);
}

.entry small {
  overflow: hidden;
  font-size: var(--text-min);
  text-overflow: ellipsis;
  white-space: nowrap;
  color: var(--ink-soft);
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

.entry[data-what='ghost'] {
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

.entry[data-what='snapshot'] {
  background: repeating-linear-gradient(-45deg, var(--line-strong) 0 1px, var(--surface) 1px 5px);
  border-color: var(--line-strong);
}

.places {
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

[data-machine='down'] .entry {
  background: var(--surface);
}

@container figure (width < 40rem) {
  thead th:first-child {
    width: 3.5rem;
  }

  :is(.match, .word, .stands-for) {
    display: none;
  }

  .entry small {
    letter-spacing: -0.03em;
  }

  .role {
    display: block;
    margin: 0;
  }

  .matrix:not([data-wide]) :is(th, td):nth-last-child(n + 7):not(:first-child),
  :is(th, td):nth-last-child(n + 11):not(:first-child) {
    display: none;
  }

  [data-wide] {
    border-spacing: 1px 0;
  }

  [data-wide] small {
    display: none;
  }

  [data-wide] .entry {
    padding-inline-start: 3px;
  }
}
</style>

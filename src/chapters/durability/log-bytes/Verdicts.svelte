<script lang="ts">
// A table of recovery outcomes, with a row per part of the log and a column per case. Selecting a
// column shows the recovered data, and selecting a row selects its bytes. The columns form one tab
// stop and the rows another; arrow keys move within each.
import { rove } from '../../../kit/draw/roving.ts';
import { FATE_CONCEPTS, fateOf, type Row, rowsOf, verdictText } from './outcome.ts';
import type { CaseState, LogState } from './projection.ts';

interface Props {
  log: LogState;
  cases: readonly CaseState[];
  /** The ID of the selected case. */
  chosen: string;
  /** Offset of the selected byte. */
  selected: number;
  onchoose: (id: string) => void;
  onselect: (offset: number) => void;
}
let { log, cases, chosen, selected, onchoose, onselect }: Props = $props();

let head: HTMLElement | undefined = $state();
let body: HTMLElement | undefined = $state();

const rows = $derived(rowsOf(log));
const holdsSelected = ({ offset, size }: Row) => selected >= offset && selected < offset + size;
const stop = $derived(Math.max(rows.findIndex(holdsSelected), 0));
</script>

<table data-alone={cases.length === 1 ? '' : undefined}>
  <thead bind:this={head}>
    <tr>
      <td></td>
      {#each cases as each (each.id)}
        <th scope="col">
          <button
            type="button"
            tabindex={each.id === chosen ? 0 : -1}
            aria-pressed={each.id === chosen}
            onkeydown={(event) => rove(event, head, 'row')}
            onclick={() => onchoose(each.id)}
          >
            {cases.length === 1 ? 'what recovery finds' : each.id}
          </button>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody bind:this={body}>
    {#each rows as row, index (row.key)}
      <tr aria-current={holdsSelected(row) ? 'step' : undefined}>
        <th scope="row">
          <button
            type="button"
            tabindex={index === stop ? 0 : -1}
            onkeydown={(event) => rove(event, body, 'column')}
            onclick={() => onselect(row.offset)}
          >
            <span class="number">{index === 0 || row.key === 'copy' ? '' : index}</span>
            <span>{row.label}</span>
          </button>
        </th>
        {#each cases as each (each.id)}
          {@const fate = fateOf(each, log, row)}
          {@const concept = fate && FATE_CONCEPTS[fate]}
          <td data-chosen={each.id === chosen ? '' : undefined}>
            {#if concept}<span class="concept" data-concept={concept}>
                {fate}
              </span>{:else if fate === 'unread'}<span class="unread">unread</span>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">the store</th>
      {#each cases as each (each.id)}
        {@const { opens, verdict } = verdictText(each)}
        <td data-chosen={each.id === chosen ? '' : undefined} data-opens={opens || undefined}>
          <b>{opens}</b> <span>{verdict}</span>
        </td>
      {/each}
    </tr>
  </tfoot>
</table>

<style>
table {
  display: table;
  width: 100%;
  margin: 0;
  table-layout: fixed;
  border-collapse: collapse;
  font-size: var(--text-label);
  line-height: 1.25;
}

th,
td {
  height: 2rem;
  padding: 0 var(--space-2);
  border: 0;
  font-weight: 400;
  text-align: start;
  vertical-align: middle;
}

thead :is(th, td) {
  padding: 0;
}

thead td {
  width: 10.25rem;
}

button {
  width: 100%;
  min-height: 2rem;
  margin: 0;
  padding: 0 var(--space-2);
  background: none;
  border: 0;
  font: inherit;
  text-align: start;
  color: inherit;
  cursor: pointer;
}

thead button {
  min-height: var(--target);
  border-bottom: 3px solid var(--line);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

thead button[aria-pressed='true'] {
  border-bottom-color: var(--ink);
  font-weight: 600;
  color: var(--ink);
}

tbody th {
  padding: 0;
  font-family: var(--font-mono);
  white-space: nowrap;
}

tbody tr:nth-child(odd) {
  background: var(--band);
}

tbody tr[aria-current] th {
  box-shadow: inset 3px 0 var(--c-current);
}

tbody button {
  display: flex;
  align-items: center;
}

.number {
  flex: none;
  width: 2ch;
  color: var(--ink-soft);
}

.unread {
  color: var(--ink-soft);
}

tfoot :is(th, td) {
  height: 2.75rem;
  border-top: 1px solid var(--line-strong);
}

tfoot span {
  display: block;
  color: var(--ink-soft);
}

[data-opens='refuses'] b {
  color: var(--c-corrupt);
}

@media (pointer: coarse) {
  button {
    min-height: var(--target);
  }
}

@container figure (width < 40rem) {
  th,
  td,
  button {
    padding-inline: var(--space-1);
  }
  table,
  .concept {
    font-size: var(--text-min);
  }
  tbody th {
    white-space: normal;
  }
  thead td {
    width: 7rem;
  }
  [data-alone] thead td {
    width: 11rem;
  }
  thead button {
    font-family: var(--font-ui);
  }
}
</style>

<script lang="ts">
// A table of recovery outcomes, with a row per part of the log and a column per mode. Selecting a
// column shows the recovered data. The columns form one tab stop, in which the arrow keys move.
import { rove } from '../../../kit/draw/roving.ts';
import type { RecoveryMode } from '../../../kit/engine.ts';
import { FATE_CONCEPTS, fateOf, rowsOf, verdictText } from './outcome.ts';
import type { LogState, RecoveryState } from './projection.ts';

interface Props {
  log: LogState;
  recoveries: readonly RecoveryState[];
  chosen: RecoveryMode;
  onchoose: (mode: RecoveryMode) => void;
}
let { log, recoveries, chosen, onchoose }: Props = $props();

let head: HTMLElement | undefined = $state();

const rows = $derived(rowsOf(log));
</script>

<table class="ui-table">
  <thead bind:this={head}>
    <tr>
      <td></td>
      {#each recoveries as recovery (recovery.mode)}
        <th scope="col">
          <button
            class="ui-pressable"
            type="button"
            tabindex={recovery.mode === chosen ? 0 : -1}
            aria-pressed={recovery.mode === chosen}
            onkeydown={(event) => rove(event, head, 'row')}
            onclick={() => onchoose(recovery.mode)}
          >
            {recovery.mode}
          </button>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as row, index (row.key)}
      {@const label = index === 0 || row.key === 'copy' ? row.label : `${index} ${row.label}`}
      <tr>
        <th scope="row" class="ui-mono ui-break">{label}</th>
        {#each recoveries as recovery (recovery.mode)}
          {@const fate = fateOf(recovery, log, row)}
          {@const concept = fate && FATE_CONCEPTS[fate]}
          <td>
            {#if concept}<span class="concept" data-concept={concept}>
                {fate}
              </span>{:else if fate === 'unread'}<span class="ui-note">unused</span>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">the store</th>
      {#each recoveries as recovery (recovery.mode)}
        {@const { opens, verdict } = verdictText(recovery)}
        <td>
          <b class:ui-bad={opens === 'refuses'}>{opens}</b> <span class="ui-note">{verdict}</span>
        </td>
      {/each}
    </tr>
  </tfoot>
</table>

<style>
table {
  table-layout: fixed;
  line-height: 1.25;
}

th {
  padding: 0;
  font-weight: 400;
}

td {
  padding-block: 2px;
}

thead td {
  width: 10.25rem;
}

button {
  width: 100%;
  min-height: 2rem;
  padding: 0 var(--space-2);
  text-align: start;
}

[aria-pressed='true'] {
  box-shadow: inset 0 -3px var(--ink);
  font-weight: 600;
  color: var(--ink);
}

tfoot td {
  height: 2.75rem;
}

tfoot span {
  display: block;
}

@media (pointer: coarse) {
  button {
    min-height: var(--target);
  }
}

@container figure (width < 40rem) {
  :is(td, th:not(:has(button)), button, .concept) {
    padding-inline: 2px;
    font-size: var(--text-min);
  }

  thead td {
    width: 7rem;
  }
}
</style>

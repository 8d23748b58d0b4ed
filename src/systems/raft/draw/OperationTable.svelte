<script lang="ts">
// A table of client requests, the servers contacted and the responses, newest first.

import { letterOf, msText } from '../../../kit/text/nodes.ts';
import { operationText } from '../labels.ts';
import type { OperationView } from '../projection/clients.ts';

interface Props {
  operations: readonly OperationView[];
}
let { operations }: Props = $props();

const ROWS_MAX = 6;

const rows = $derived(operations.slice(-ROWS_MAX).reverse());

function outcomeText({ outcome, value, result }: OperationView): string {
  if (outcome === 'open') return 'in flight';
  if (outcome === 'unknown') return 'gave up: outcome unknown';
  if (outcome === 'failed') return 'failed: no effect';
  return value === null ? (result ?? 'not found') : 'done';
}
</script>

<table class="ui-table">
  <caption class="sr-only">Client operations, newest first</caption>
  <thead>
    <tr>
      <th scope="col">client</th><th scope="col">call</th><th scope="col">sent to</th><th
        scope="col"
      >
        result
      </th><th scope="col">latency</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as one (`${one.client}:${one.request}`)}
      <tr data-outcome={one.outcome}>
        <td class="ui-mono">{letterOf(one.client)}</td>
        <td class="ui-mono ui-break">{operationText(one)}</td>
        <td class="ui-mono">{one.attempts.map(({ to }) => letterOf(to)).join(' ')}</td>
        <td>{outcomeText(one)}</td>
        <td class="ui-mono">
          {one.returnedAtTicks === undefined
            ? ''
            : msText(one.returnedAtTicks - one.invokedAtTicks)}
        </td>
      </tr>
    {:else}
      <tr><td colspan="5">No client has sent a request yet.</td></tr>
    {/each}
  </tbody>
</table>

<style>
[data-outcome='unknown'] td {
  color: var(--x-intent);
}

@container figure (width < 28rem) {
  :is(th, td) {
    padding-inline: var(--space-1);
  }
}
</style>

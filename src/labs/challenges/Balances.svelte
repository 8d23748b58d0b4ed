<script lang="ts">
// The balances of a win: those that the payments imply, above those that Bob read.
import { OWNERS } from './moves.ts';
import type { Finding } from './state.ts';

let { win }: { win: Finding } = $props();
</script>

<table>
  <thead>
    <tr>
      <td></td>
      {#each OWNERS as owner (owner)}<th scope="col">{owner}</th>{/each}
    </tr>
  </thead>
  <tbody>
    <tr>
      <th scope="row">Expected</th>
      {#each win.expected as balance, account (account)}<td>${balance}</td>{/each}
    </tr>
    <tr>
      <th scope="row">Actual</th>
      {#each win.expected as expected, account (account)}
        {const balance = $derived(win.balances[account])}
        <td class={{ wrong: balance !== expected }}>
          {balance === undefined ? 'none' : `$${balance}`}
        </td>
      {/each}
    </tr>
  </tbody>
</table>

<style>
table {
  width: 100%;
  table-layout: fixed;
  border-collapse: separate;
  border-spacing: 4px 2px;
  font-variant-numeric: tabular-nums;
  line-height: 1.25;
  text-align: center;
}

th {
  font-weight: 400;
}

tbody th {
  text-align: start;
}

tbody td {
  background: var(--band);
  border-radius: var(--radius);
  font-size: 1.5rem;
  font-weight: 600;
}

tbody .wrong {
  background: var(--wrong);
  color: var(--on-solid);
}
</style>

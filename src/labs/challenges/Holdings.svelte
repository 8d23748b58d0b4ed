<script lang="ts">
// The inside of a server: the transfers in a coordinator's log, or a storage server's balances.
// Screen readers get a coordinator's contents from its description (holdings-text.ts).
import { loggedText } from './holdings-text.ts';
import { AMOUNTS, OWNERS } from './moves.ts';
import { type BankState, isClockStopped, serverIn } from './state.ts';

let { bank, node }: { bank: BankState; node: number } = $props();

const TRANSFERS_SHOWN = 3;

const server = $derived(serverIn(bank, node));
const balances = $derived(bank.stores[node]);
const transfers = $derived(bank.logs[node]?.slice(-TRANSFERS_SHOWN) ?? []);
const role = $derived(
  server.machine === 'up'
    ? server.role.replace('pre-', '')
    : bank.killed.includes(node)
      ? 'no process'
      : 'down',
);
const dollars = (balance: number | undefined): string =>
  balance === undefined ? '–' : `$${balance}`;
</script>

{#if balances}
  <table>
    <thead><tr><td></td><th>memory</th><th>disk</th></tr></thead>
    <tbody>
      {#each balances as { inMemory, onDisk, isFlipped }, account (account)}
        <tr>
          <th>{OWNERS[account]}</th>
          <td>{dollars(inMemory)}</td>
          <td class={{ flipped: isFlipped }} title={isFlipped ? 'One bit is flipped' : undefined}>
            {dollars(onDisk)}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{:else}
  <div class="coordinator" aria-hidden="true">
    {#if isClockStopped(bank, node)}<b class="ui-bad">clock stopped</b>{:else}<span>
        {role}
      </span>{/if}
    <div class="log">
      {#each transfers as transfer, place (place)}
        {const { payer, storage, isVoid } = $derived(transfer)}
        <span data-storage={storage} class={{ void: isVoid }} title={loggedText(transfer)}>
          ${AMOUNTS.get(payer)}
        </span>
      {:else}
        <i>empty log</i>
      {/each}
    </div>
  </div>
{/if}

<style>
table {
  width: calc(100% - 8px);
  margin: 2px 4px;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
  text-align: end;
}

td,
th {
  padding: 0 2px;
  font-weight: 400;
}

tbody th {
  text-align: start;
}

tbody td {
  font-weight: 600;
}

thead th,
i {
  font-size: var(--text-min);
  font-style: normal;
  color: var(--ink-soft);
}

.flipped {
  background: var(--c-corrupt-wash);
  color: var(--c-corrupt);
  text-decoration-line: underline;
  text-decoration-style: wavy;
}

.coordinator {
  display: grid;
  place-items: center;
  align-content: space-evenly;
  height: 100%;
  line-height: 1;
  white-space: nowrap;
}

b,
.log {
  font-size: var(--text-min);
}

b {
  font-weight: 600;
  letter-spacing: -0.03em;
  word-spacing: 0.15em;
}

.log {
  display: flex;
  gap: 1px;
  align-items: center;
  height: 1.5em;
}

[data-storage] {
  padding: 1px;
  background: var(--c-durable);
  border: var(--stroke) solid var(--c-durable);
  border-radius: 3px;
  font-weight: 600;
  color: var(--on-solid);
}

[data-storage='volatile'] {
  background: var(--c-volatile-wash);
  border: var(--stroke) dashed var(--c-volatile);
  color: var(--ink);
}

[data-storage='lost'],
.void {
  background: none;
  border-color: var(--c-lost);
  color: var(--ink-soft);
  text-decoration: line-through;
}
</style>

<script lang="ts">
// Shows the balances at one version, and their total, which never changes.
import { ALL_MONEY, type Bank } from './bank.ts';

let { bank }: { bank: Bank | undefined } = $props();

const EMPTY = Array.from({ length: 8 }, () => undefined);
/** The balance of a full bar. If an account has more, all bars are scaled down. */
const FULL_MIN = 200;

const accounts = $derived(bank?.accounts ?? EMPTY);
const sum = $derived(bank?.accounts.reduce((all, amount) => all + amount, 0));
const full = $derived(Math.max(FULL_MIN, ...(bank?.accounts ?? [])));
</script>

<div class="head">
  <h2>Accounts</h2>
  <dl>
    <div data-wrong={sum !== undefined && sum !== ALL_MONEY}>
      <dt>total balance</dt>
      <dd class="sum">{sum ?? '–'}</dd>
    </div>
    <div>
      <dt>transfers</dt>
      <dd class="transfers">{bank?.transfers.toLocaleString('en') ?? '–'}</dd>
    </div>
  </dl>
</div>
<ol>
  {#each accounts as amount, i (i)}
    <li aria-label="account {i + 1}: {amount ?? 'unknown'}">
      <span class="room"><span class="bar" style="scale: 1 {(amount ?? 0) / full}"></span></span>
      <span class="amount">{amount ?? '–'}</span>
    </li>
  {/each}
</ol>

<style>
.head,
dl,
dl div {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-6);
  align-items: baseline;
  margin: 0;
}

.head {
  justify-content: space-between;
  margin-bottom: var(--space-2);
}

dl div {
  gap: var(--space-2);
}

h2 {
  margin: 0;
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  font-weight: 600;
}

dt {
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

.sum {
  font-size: 1.25rem;
}

[data-wrong='true'] .sum {
  color: var(--wrong);
  text-decoration-line: underline;
  text-decoration-style: wavy;
}

ol {
  display: grid;
  grid-template-columns: repeat(8, minmax(0, 1fr));
  gap: var(--space-2);
  margin: 0;
  padding: 0;
  list-style: none;
}

.room {
  display: block;
  height: 5rem;
  background: var(--band);
}

.bar {
  display: block;
  height: 100%;
  background: var(--c-durable);
  transform-origin: bottom;
  transition: scale var(--motion-step) var(--motion-ease);
}

.amount {
  display: block;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-align: center;
}
</style>

<script lang="ts">
// Shows the balances at one version, and their total, which never changes.
import { grouped } from '../../kit/text/format.ts';
import { ALL_MONEY, type Bank } from './bank.ts';

let { bank }: { bank: Bank | undefined } = $props();

const EMPTY = Array.from({ length: 8 }, () => undefined);
/** The balance of a full bar. If an account has more, all bars are scaled down. */
const FULL_MIN = 200;

const accounts = $derived(bank?.accounts ?? EMPTY);
const sum = $derived(bank?.accounts.reduce((all, amount) => all + amount, 0));
const full = $derived(Math.max(FULL_MIN, ...(bank?.accounts ?? [])));
</script>

<dl class="sums">
  <div>
    <dt>total balance</dt>
    <dd class={['sum', { wrong: sum !== undefined && sum !== ALL_MONEY }]}>{sum ?? '–'}</dd>
  </div>
  <div>
    <dt>transfers</dt>
    <dd class="transfers">{bank ? grouped(bank.transfers) : '–'}</dd>
  </div>
</dl>
<p class="ui-note">The balances of the eight accounts</p>
<ol class="ui-mono">
  {#each accounts as amount, i (i)}
    <li aria-label="account {i + 1}: {amount ?? 'unknown'}">
      <div class="room"><div class="bar" style="scale: 1 {(amount ?? 0) / full}"></div></div>
      {amount ?? '–'}
    </li>
  {/each}
</ol>

<style>
.wrong {
  color: var(--wrong);
  text-decoration: underline;
  text-decoration-style: wavy;
}

ol {
  display: grid;
  grid-template-columns: repeat(8, minmax(0, 1fr));
  gap: var(--space-2);
  text-align: center;
}

.room {
  background: var(--band);
}

.bar {
  height: 5rem;
  background: var(--c-durable);
  transform-origin: bottom;
  transition: scale var(--motion-step) var(--motion-ease);
}
</style>

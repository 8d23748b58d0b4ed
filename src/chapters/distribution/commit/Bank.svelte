<script lang="ts">
// The live cluster's map, reduced to one client, two large balances and their total.
import type { ComponentProps } from 'svelte';
import Laptop from '../../../kit/draw/Laptop.svelte';
import { machineName } from '../../../kit/text/names.ts';
import Client from '../../../systems/database/draw/Client.svelte';
import ClusterMap from '../../../systems/database/draw/ClusterMap.svelte';
import { isDown } from '../../../systems/database/outage.ts';
import { moneyIn } from '../../../systems/database/state.ts';
import { nodeOf } from '../../../systems/raft/projection/state.ts';
import {
  ACCOUNTS,
  AMOUNT,
  balanceOn,
  commitVersion,
  OPENING_BALANCE,
  PAYER,
  replicasOf,
  shownTransfers,
  WRITES_TEXT,
} from './bank.ts';
import { hasEntry } from './recorder.ts';

type Props = ComponentProps<typeof ClusterMap> & {
  /** The log index of the first transfer, to draw its entry on the coordinators that have it. */
  entry?: number;
  /** The number of commit requests that the client has sent for its transfer. */
  attempts?: number;
  isClientDown?: boolean;
};
let { state: database, entry = 0, attempts = 1, isClientDown = false, ...map }: Props = $props();

const transfers = $derived(shownTransfers(database, attempts));
const isCommitted = $derived(commitVersion(database) !== undefined);
/** Returns a balance according to the log, which a storage server may not have applied yet. */
const committedBalance = (key: string): number => database.accounts[key] ?? 0;
const terms = $derived(ACCOUNTS.map(({ key }) => `$${committedBalance(key)}`).join(' + '));
</script>

<div class="cluster ui-narrow">
  <ClusterMap state={database} clients={[PAYER]} {transfers} {...map}>
    {#snippet client(node)}
      {#if transfers[0] && !isClientDown}
        <Client {node} state={database} transfer={transfers[0]} />
      {:else}
        <Laptop
          name={machineName(node)}
          call="Ann pays Bob ${AMOUNT}"
          stage={isClientDown ? 'crashed' : 'not sent yet'}
          tone={isClientDown ? 'trouble' : undefined}
        />
      {/if}
    {/snippet}
    {#snippet insideCoordinator(node)}
      <div class="log ui-center">
        {#if isDown(database, node)}
          crashed
        {:else if hasEntry(database, node, entry)}
          <span class={['entry', { committed: isCommitted }]} data-part="entry">
            {WRITES_TEXT}
            <span class="sr-only">{isCommitted ? 'committed' : 'not committed'}</span>
          </span>
        {:else}
          {nodeOf(database.cluster, node)?.role}
        {/if}
      </div>
    {/snippet}
    {#snippet inside(node)}
      <div class="accounts" data-part="accounts">
        {#each ACCOUNTS.filter( ({ key }) => replicasOf(database, key).includes(node) ) as { name, key } (key)}
          {const balance = $derived(balanceOn(database, node, key))}
          {#if balance !== committedBalance(key)}<span class="behind ui-label">behind</span>{/if}
          <p data-account={name} class={{ changed: balance !== OPENING_BALANCE }}>
            {name} <b>${balance}</b>
          </p>
        {/each}
      </div>
    {/snippet}
  </ClusterMap>
  <p class="total" data-part="total">Committed: {terms} = <b>${moneyIn(database) ?? 0}</b></p>
</div>

<style>
.cluster {
  position: relative;
}

.cluster :global(.rows) {
  --unit: 1px;
}

/* The transfer is the only cargo here, so its coins can be larger than in the live cluster. */
.cluster :global([data-cargo='committed']) {
  padding: 3px 7px;
  font-size: 1.05rem;
}

.log {
  height: 100%;
  text-align: center;
  white-space: nowrap;
}

/* An uncommitted transfer looks the same in a message as in the log. */
.entry,
.cluster :global(.flight[data-cargo='pending']) {
  width: max-content;
  padding: 0 var(--space-2);
  background: var(--f-value);
  border: var(--stroke) dashed var(--x-intent);
  border-radius: 6px;
  font-weight: 700;
  line-height: 1.1;
  white-space: pre-line;
  color: var(--f-value-ink);
}

.committed {
  background: var(--x-committed);
  border-color: transparent;
  color: var(--on-solid);
}

.accounts {
  min-height: 1.75rem;
  padding-block: 2px;
  font-size: var(--text-label);
  white-space: nowrap;
  font-weight: 600;
  text-align: center;
}

.accounts b {
  font-size: clamp(1rem, 22cqw, 1.6rem);
  line-height: 1.5rem;
}

.changed b {
  color: var(--x-committed);
}

/* The label covers the vents of the server's panel. */
.behind {
  top: 0.3em;
  right: 2px;
  padding-inline: 3px;
  background: var(--ink);
  border-radius: var(--radius);
  color: var(--surface);
}

.total {
  position: absolute;
  inset: auto 0 -0.3rem auto;
  line-height: 1.2;
}

.total b {
  font-size: var(--text-h3);
}
</style>

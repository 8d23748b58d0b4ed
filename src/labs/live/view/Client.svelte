<script lang="ts">
// A client drawn as a laptop. Its screen shows its latest transaction and that transaction's stage.
import type { DatabaseState } from '../../../figures/shared/database/state.ts';
import type { Transfer } from '../run/transfers.ts';
import { accountName, machineName } from './names.ts';

interface Props {
  node: number;
  state: DatabaseState;
  transfer: Transfer | undefined;
}
let { node, state: database, transfer }: Props = $props();

/** A transfer that takes longer than this is shown as waiting. */
const WAITING_TICKS = 450_000;
const ENDINGS = {
  committed: 'committed',
  declined: 'low balance',
  conflict: 'conflict',
  unknown: 'timed out',
  failed: 'failed',
};

const transactions = $derived(database.transactions);
const own = $derived(transactions.filter(({ client }) => client === node));
const openCount = $derived(own.filter(({ outcome }) => outcome === 'open').length);
const latest = $derived(own.at(-1));
const outcome = $derived(transfer?.outcome ?? latest?.outcome);

const stage = $derived.by(() => {
  if (outcome === undefined) return 'idle';
  if (!transfer && openCount > 1) return `${openCount} in flight`;
  if (outcome !== 'open') return ENDINGS[outcome];
  if (transfer && transfer.attempts > 1) return 'retrying…';
  const { nowTicks, network } = database.cluster;
  if (nowTicks - (latest?.beganAtTicks ?? 0) > WAITING_TICKS) return 'waiting…';
  const sent = network.messages.findLast(({ from }) => from === node);
  return sent?.name === 'propose' ? 'committing…' : 'reading…';
});
</script>

<div class="client" data-stage={stage}>
  <div class="screen">
    <b>
      {#if transfer}
        {accountName(transfer.from)} pays {accountName(transfer.to)} ${transfer.amount}
      {:else}
        {latest?.call ?? ''}
      {/if}
    </b>
    <span>{stage}</span>
  </div>
  <div class="keyboard">{machineName(node)}</div>
</div>

<style>
  .client {
    display: flex;
    flex-direction: column;
    height: 100%;
    font-size: var(--machine-text, var(--text-label));
    line-height: 1.2;
    text-align: center;
    white-space: nowrap;
  }

  .screen {
    display: grid;
    flex: 1;
    place-content: center;
    margin-inline: 3%;
    contain: strict;
    background: var(--surface);
    border: var(--stroke) solid var(--ink);
    border-bottom: 0;
    border-radius: 6px 6px 0 0;
  }

  b {
    font-weight: 600;
  }

  span {
    color: var(--ink-soft);
  }

  [data-stage='committed'] span {
    font-weight: 700;
    color: var(--x-committed);
  }

  :is([data-stage='waiting…'], [data-stage='retrying…'], [data-stage='failed'], [data-stage='timed out']) span {
    font-weight: 700;
    color: var(--wrong);
  }

  .keyboard {
    background: var(--band);
    border: var(--stroke) solid var(--ink);
    border-radius: 2px 2px 8px 8px;
    box-shadow: 0 3px 0 var(--line);
    font-size: var(--text-min);
    color: var(--ink-soft);
  }

  @container map (width < 19rem) {
    b {
      font-weight: 400;
      letter-spacing: -0.03em;
    }
  }
</style>

<script lang="ts">
// A client of the database, with its latest transaction and that transaction's stage.

import Laptop from '../../../kit/draw/Laptop.svelte';
import { accountName, machineName } from '../../../kit/text/names.ts';
import type { DatabaseState } from '../state.ts';
import type { Transfer } from '../transfers.ts';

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
const TROUBLE = ['waiting…', 'retrying…', 'failed', 'timed out'];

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
const call = $derived(
  transfer
    ? `${accountName(transfer.from)} pays ${accountName(transfer.to)} $${transfer.amount}`
    : (latest?.call ?? ''),
);
const tone = $derived(
  stage === 'committed' ? 'success' : TROUBLE.includes(stage) ? 'trouble' : undefined,
);
</script>

<Laptop name={machineName(node)} {call} {stage} {tone} />

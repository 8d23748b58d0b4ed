<script lang="ts">
// A customer's laptop, with the latest request and its result.
import Laptop from '../../kit/draw/Laptop.svelte';
import { audit, totalOf } from './audit.ts';
import { AMOUNTS, BOB, laptopOf, ownerOf, partOf } from './moves.ts';
import type { BankState } from './state.ts';

let { bank, account }: { bank: BankState; account: number } = $props();

const OUTCOMES = {
  confirmed: 'confirmed',
  declined: 'low balance',
  failed: 'failed',
  unknown: 'timed out',
};

const request = $derived(bank.requests.findLast((one) => one.account === account));
const screen = $derived.by(() => {
  if (request === undefined) return { call: '', stage: 'idle' };
  const { outcome, balances } = request;
  const call = account === BOB ? 'Check balances' : `Pay Bob $${AMOUNTS.get(account)}`;
  if (outcome === 'pending') return { call, stage: `${bank.stages[account]}…` };
  const [anomaly] = audit(request, bank.requests);
  const isGood = outcome === 'confirmed' && anomaly === undefined;
  const error = anomaly?.kind === 'altered' ? undefined : anomaly;
  const summary = error && `$${error.amount} too ${error.kind === 'missing' ? 'little' : 'much'}`;
  const tone = isGood ? ('success' as const) : ('trouble' as const);
  return balances
    ? {
        call: `Bob has $${balances[BOB] ?? 0}`,
        stage: summary ?? (isGood ? 'correct' : `total $${totalOf(balances)}`),
        tone,
      }
    : { call, stage: OUTCOMES[outcome], tone };
});
</script>

<Laptop name={ownerOf(account)} part={partOf(laptopOf(account))} {...screen} />

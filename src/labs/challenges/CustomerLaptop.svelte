<script lang="ts">
// A customer's laptop, with the latest request and its result.
import Laptop from '../../kit/draw/Laptop.svelte';
import { overlapsPayment, type Request, totalOf } from './audit.ts';
import { AMOUNTS, BOB, laptopOf, ownerOf, partOf } from './moves.ts';
import { type BankState, findingOf } from './state.ts';

let { bank, account }: { bank: BankState; account: number } = $props();

const [SUCCESS, TROUBLE] = ['success', 'trouble'] as const;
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
  if (balances) return { call: `Bob read $${balances[BOB] ?? 0}`, ...verdictOf(request) };
  return { call, stage: OUTCOMES[outcome], tone: outcome === 'confirmed' ? SUCCESS : TROUBLE };
});

function verdictOf(check: Request): { stage: string; tone?: typeof SUCCESS | typeof TROUBLE } {
  const finding = findingOf(bank, check);
  if (finding === undefined)
    return overlapsPayment(check, bank.requests)
      ? { stage: 'inconclusive' }
      : { stage: 'correct', tone: SUCCESS };
  const { anomaly, balances, isStale } = finding;
  if (anomaly.kind === 'altered') return { stage: `total $${totalOf(balances)}`, tone: TROUBLE };
  const error = `$${anomaly.amount} too ${anomaly.kind === 'missing' ? 'little' : 'much'}`;
  return { stage: isStale ? 'out of date' : error, tone: TROUBLE };
}
</script>

<Laptop name={ownerOf(account)} part={partOf(laptopOf(account))} {...screen} />

<script lang="ts">
// Figure: two transfers that lock the same rows, and their wait-for graph.
import type { LockProgress } from '../../../kit/engine.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import { RING_OF_TWO } from './graph.ts';
import { nameOf } from './run.ts';
import { deadlock, type LockOrder, step, type TransferState } from './scenario.ts';
import { sceneOf } from './scene.ts';
import TransactionCard from './TransactionCard.svelte';
import TwoTransactions from './TwoTransactions.svelte';

const TITLES = ['Ann pays Bob', 'Bob pays Ann'];
const ORDERS: readonly (readonly [LockOrder, string])[] = [
  ['opposite', 'Payer first'],
  ['same', 'Ann first'],
];

const player = new Player(deadlock);
const view = $derived(sceneOf(player));
const settled = new Steady(player, () => player.state);

/** Suggests the transaction that is furthest behind, which interleaves the two. A retry is last. */
function suggestedIn({ deadlock, progress }: TransferState): number | undefined {
  const rank = ({ status, done }: LockProgress) => (status === 'aborted' ? Infinity : done);
  const [next] = progress
    .filter(({ status }) => status !== 'waiting' && status !== 'committed')
    .sort((a, b) => rank(a) - rank(b));
  return deadlock?.victim ?? (next && progress.indexOf(next));
}

function buttonLabel(state: TransferState, transaction: number): string {
  const { status, done } = state.progress[transaction]!;
  const name = nameOf(transaction);
  if (state.deadlock?.victim === transaction) return 'Abort the victim';
  if (status === 'waiting') return `${name} is waiting`;
  if (status === 'committed') return `${name} committed`;
  if (status === 'aborted') return `Retry ${name}`;
  const statement = state.programs[transaction]?.[done];
  return statement ? `Update ${statement.row}` : `Commit ${name}`;
}
</script>

<Figure {player} question="Can both transfers finish?" storyPresses={6} actions="none">
  {#snippet stage()}
    <TwoTransactions {view} ring={RING_OF_TWO}>
      {#snippet card(transaction)}
        {const label = $derived(buttonLabel(settled.value, transaction))}
        {const isUnavailable = $derived(
          player.buttons[transaction]?.unavailable !== undefined ||
            label !== buttonLabel(player.state, transaction),
        )}
        <TransactionCard {view} {transaction} title={TITLES[transaction]}>
          <button
            class="action"
            type="button"
            data-primary={transaction === suggestedIn(settled.value) ? '' : undefined}
            aria-disabled={isUnavailable}
            onclick={() => isUnavailable || player.act(step(transaction))}
          >
            {label}
          </button>
        </TransactionCard>
      {/snippet}
    </TwoTransactions>
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Lock order"
      options={ORDERS}
      value={player.state.order}
      onchoose={(order) => player.act({ do: 'begin', order })}
    />
  {/snippet}
</Figure>

<style>
button {
  justify-content: center;
  padding: 0;
}
</style>

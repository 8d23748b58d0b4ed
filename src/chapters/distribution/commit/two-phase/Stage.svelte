<script lang="ts">
// The stage of the two-phase commit figure: the accounts and their total, a space-time diagram with
// a bar under each in-doubt participant, the clients' results, and the controls.
import type { Selection } from '../../../../kit/draw/cluster-selection.ts';
import { isClient, letterOf, msText } from '../../../../kit/draw/nodes.ts';
import SpaceTime from '../../../../kit/draw/SpaceTime.svelte';
import type { Sheet } from '../../../../kit/draw/space-time.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import { nodeOf } from '../../../../kit/worlds/projections/cluster.ts';
import {
  accountName,
  labelTwoPhase,
  momentActions,
  namedNote,
  PAYMENTS,
  paymentText,
  switchOf,
  type TwoPhaseAction,
  WAIT,
} from './actions.ts';
import { doubtLines } from './doubt-lines.ts';
import { COORDINATORS, clientOf, HOLDERS } from './machine.ts';
import { holderOf, isQuiet, moneyOf } from './projection.ts';
import type { TwoPhaseScenario } from './scenario.ts';

let { player }: { player: PlayerOf<TwoPhaseScenario> } = $props();

const WINDOW_TICKS = 200_000;

let selected: Selection | undefined = $state.raw();

const now = $derived(player.state);
const money = $derived(moneyOf(now));
const message = $derived(
  selected && now.cluster.network.messages.find(({ id }) => id === selected?.id),
);
const hasMessages = $derived(
  now.cluster.network.messages.some(
    ({ from, to, sentAtTicks }) =>
      !isClient(from) && !isClient(to) && sentAtTicks > player.nowTicks - WINDOW_TICKS,
  ),
);
const [coordinator = 0] = COORDINATORS;
const coordinating = $derived(nodeOf(now.cluster, coordinator));
const power = $derived(switchOf(coordinator, coordinating?.machine === 'down'));

function onselect(selection: Selection | undefined): void {
  player.pause();
  selected = selection;
}

/** Performs an action just after the selected message was sent. */
function actThen(action: TwoPhaseAction): void {
  if (message) player.seek(message.entry + 1);
  player.act(action);
}
</script>

{#snippet besides(sheet: Sheet)}
  {#each doubtLines(now.doubts, sheet, now.cluster.nowTicks) as { key, from, to, lane, nameAt } (key)}
    <g class="doubt" data-concept="intent">
      {#if sheet.direction === 'across'}
        <path d="M{from} {lane}H{to}" />
        <text x={nameAt} y={lane + 13}>in doubt</text>
      {:else}
        <path d="M{lane} {from}V{to}" />
        <text x={lane + 4} y={nameAt + 10}>in doubt</text>
      {/if}
    </g>
  {/each}
{/snippet}

<div class="bank">
  {#each HOLDERS as holder (holder)}
    <div class="holder">
      <span class="node" data-node={holder}>{letterOf(holder)}</span>
      {#each now.accounts.filter(({ id }) => holderOf(id) === holder) as { id, balance, isLocked } (id)}
        <span class="account" data-concept={isLocked ? 'intent' : undefined}>
          {accountName(id)} <b>{balance}</b>
          <span class="lock">{isLocked ? 'locked' : ''}</span>
        </span>
      {/each}
    </div>
  {/each}
  <p class="sum">
    {#if money.onTheirWay !== 0}
      <span>
        {money.onAccounts}
        {money.onTheirWay > 0 ? '+' : '−'}
        {Math.abs(money.onTheirWay)} in transit =
      </span>
    {/if}
    sum <b>{money.sum}</b>
  </p>
</div>

<div class="diagram">
  <SpaceTime
    state={now.cluster}
    nowTicks={player.nowTicks}
    windowTicks={WINDOW_TICKS}
    {selected}
    {onselect}
    {besides}
  />
</div>

<div class="picked">
  {#if message && coordinating}
    <p>
      <b>{message.name}</b>
      {namedNote(message.note)}, from {letterOf(message.from)} to {letterOf(message.to)}, sent at {msText(
        message.sentAtTicks,
      )}.
    </p>
    {#each momentActions(message, coordinating) as { label, action, unavailable } (label)}
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={unavailable !== undefined}
        title={unavailable}
        onclick={() => actThen(action)}
      >
        {label}
      </button>
    {/each}
  {:else}
    <p class="hint">
      {#if hasMessages}Select a message to crash the coordinator right after it.
      {:else}The servers have exchanged no recent messages. Rewind, or start a transfer through a
        coordinator that is up.{/if}
    </p>
  {/if}
</div>

<div class="foot">
  <div class="buttons">
    {#each PAYMENTS as action (labelTwoPhase(action))}
      <button class="action" type="button" onclick={() => player.act(action)}>
        {labelTwoPhase(action)}
      </button>
    {/each}
    <button
      class="action"
      type="button"
      data-kind={power.isFault ? 'fault' : undefined}
      onclick={() => player.act(power.action)}
    >
      {power.label}
    </button>
    <button
      class="action"
      type="button"
      disabled={isQuiet(now)}
      title={isQuiet(now) ? 'Nothing is in flight.' : undefined}
      onclick={() => player.act(WAIT)}
    >
      {labelTwoPhase(WAIT)}
    </button>
  </div>
  <ul>
    {#each now.requests as one (`${one.client} ${one.request}`)}
      <li>
        Through {letterOf(COORDINATORS.find((id) => clientOf(id) === one.client) ?? 0)}, {paymentText(
          one,
        )}:
        <b>{one.outcome === 'no answer yet' ? 'no response yet' : one.outcome}</b>
      </li>
    {/each}
  </ul>
</div>

<style>
.bank {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
  align-items: center;
  padding-block-end: var(--space-2);
  border-block-end: 1px solid var(--line);
}

.holder {
  display: flex;
  gap: var(--space-2);
  align-items: center;
}

.account {
  display: inline-grid;
  grid-template-columns: auto auto;
  gap: 0 var(--space-2);
  min-width: 5.5rem;
  padding: var(--space-1) var(--space-2);
  border: var(--stroke) solid var(--line-strong);
  font-family: var(--font-mono);
  line-height: 1.2;
}

.account[data-concept] {
  border: 2px dashed var(--tone);
  padding: calc(var(--space-1) - 1px) calc(var(--space-2) - 1px);
}

.account b {
  text-align: end;
}

.lock {
  grid-column: 1 / -1;
  min-height: 1.2em;
  font-size: var(--text-label);
}

.sum {
  margin: 0 0 0 auto;
  font-family: var(--font-mono);
}

.sum span {
  color: var(--ink-soft);
}

.sum b {
  font-size: 1.25rem;
}

.diagram {
  min-height: 14rem;
}

.doubt path {
  fill: none;
  stroke: var(--tone);
  stroke-width: 4;
  stroke-dasharray: 3 3;
}

.diagram .doubt text {
  font-size: 12px;
  fill: var(--ink);
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 3px;
}

.picked {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  min-height: 3.25rem;
  font-size: var(--text-ui);
}

.picked p {
  flex: 1 1 16rem;
  margin: 0;
}

.hint {
  color: var(--ink-soft);
}

.foot {
  display: grid;
  gap: var(--space-2);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

ul {
  display: grid;
  align-content: start;
  min-height: 4.2rem;
  margin: 0;
  padding: 0;
  list-style: none;
  font-size: var(--text-ui);
}

li {
  margin: 0;
}

@container figure (width < 40rem) {
  .holder {
    flex-wrap: wrap;
  }

  .sum {
    margin-inline-start: 0;
  }
}
</style>

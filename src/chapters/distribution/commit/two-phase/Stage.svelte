<script lang="ts">
// The stage of the two-phase commit figure: the accounts and their total, a space-time diagram with
// a bar under each in-doubt participant, the actions on a selected message, and the clients' results.
import type { Selection } from '../../../../kit/draw/cluster-selection.ts';
import LaneBars from '../../../../kit/draw/LaneBars.svelte';
import { isClient, letterOf, msText } from '../../../../kit/draw/nodes.ts';
import Server from '../../../../kit/draw/Server.svelte';
import ServerRow from '../../../../kit/draw/ServerRow.svelte';
import SpaceTime from '../../../../kit/draw/SpaceTime.svelte';
import type { Sheet } from '../../../../kit/draw/space-time.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import Actions from '../../../../kit/ui/Actions.svelte';
import Sums from '../../../../kit/ui/Sums.svelte';
import { nodeOf } from '../../../../kit/worlds/projections/cluster.ts';
import { accountName, momentActions, namedNote, paymentText } from './actions.ts';
import { holderOf, moneyOf, outerDoubts } from './projection.ts';
import type { twoPhase } from './scenario.ts';
import { COORDINATORS, clientOf, type TwoPhaseAction } from './world.ts';

let { player }: { player: PlayerOf<typeof twoPhase> } = $props();

const WINDOW_TICKS = 200_000;
/** Keeps a bar's label clear of the vote message at its start. */
const LABEL_INDENT = 24;
const IN_DOUBT = { label: 'in doubt', isDashed: true, color: { 'data-concept': 'intent' } };

let selected: Selection | undefined = $state.raw();

const now = $derived(player.state);
const bars = $derived(outerDoubts(now).map((doubt) => ({ ...doubt, ...IN_DOUBT })));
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
  <LaneBars {bars} {sheet} nowTicks={now.cluster.nowTicks} indent={LABEL_INDENT} />
{/snippet}

<ServerRow label="Servers">
  {#each now.cluster.nodes as { id: node, machine } (node)}
    {@const accounts = now.accounts.filter(({ id }) => holderOf(id) === node)}
    {@const locked = accounts.filter(({ isLocked }) => isLocked).map(({ id }) => accountName(id))}
    {@const warning = locked.length > 0 ? `${locked.join(', ')} locked` : undefined}
    <Server {node} {warning} isDown={machine === 'down'}>
      {#each accounts as { id, balance, isLocked } (id)}
        <p class="ui-mono" class:ui-bad={isLocked}>
          {accountName(id)} <b>{balance}</b>
        </p>
      {:else}
        <p class="ui-note">2PC coor&shy;dinator</p>
      {/each}
    </Server>
  {/each}
</ServerRow>
<div data-part="total"><Sums sums={{ Total: money.sum, 'in transit': money.inTransit }} /></div>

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

<div class="picked ui-spread">
  {#if message && coordinating}
    <p>
      <b>{message.name}</b>
      {namedNote(message.note)}, from {letterOf(message.from)} to {letterOf(message.to)}, sent at {msText(
        message.sentAtTicks,
      )}.
    </p>
    <Actions
      {player}
      buttons={momentActions(message, coordinating).map((one) => ({
        ...one,
        action: () => actThen(one.action),
      }))}
      isSecondary
    />
  {:else}
    <p class="ui-note">
      {#if hasMessages}Select a message to crash the coordinator right after it.
      {:else}The servers have exchanged no recent messages. Rewind, or start a transfer through a
        coordinator that is up.{/if}
    </p>
  {/if}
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

<style>
.diagram {
  min-height: 14rem;
}

.picked,
ul {
  min-height: 4.2rem;
}

@container figure (width < 40rem) {
  .picked {
    min-height: 8rem;
  }
}
</style>

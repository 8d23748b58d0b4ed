<script lang="ts">
// The stage of the two-phase commit figures: the coordinator, the participants with their accounts,
// and between them the messages of the latest transaction.

import Server from '../../../../kit/draw/Server.svelte';
import { letterOf } from '../../../../kit/worlds/nodes.ts';
import { nodeOf } from '../../../../kit/worlds/projections/cluster.ts';
import type { MessageView } from '../../../../kit/worlds/projections/cluster-network.ts';
import { OPENING_BALANCE } from '../bank.ts';
import { ANN, accountName, BOB, COORDINATOR } from './actions.ts';
import { inDoubt, type TwoPhaseState } from './projection.ts';
import { PARTICIPANTS } from './world.ts';

let { state: now }: { state: TwoPhaseState } = $props();

const active = $derived(now.latest?.node ?? COORDINATOR);
const isDown = (node: number) => nodeOf(now.cluster, node)?.machine === 'down';

/** Returns the messages between a participant and the active coordinator, without repetitions. */
function messagesOf(node: number): MessageView[] {
  const own = now.cluster.network.messages.filter(
    ({ entry, from, to }) =>
      entry > (now.latest?.index ?? 0) && [node, active].every((one) => one === from || one === to),
  );
  return [...new Map(own.map((message) => [message.name, message])).values()];
}

function textOf({ name, note }: MessageView): string {
  if (name === 'decision') return note;
  if (name === 'vote') return `vote ${note}`;
  return name === 'inquire' ? 'decision?' : name;
}

/** The other accounts are drawn only if the run of a share link has changed them. */
const accountsOn = (node: number) =>
  now.accounts.filter(
    (one) => one.node === node && ([ANN, BOB].includes(one.id) || one.balance !== OPENING_BALANCE),
  );
</script>

<div class="protocol">
  <div class="coordinators">
    {#each new Set([COORDINATOR, active]) as node (node)}
      <div class={{ idle: node !== active }}>
        <Server {node} isDown={isDown(node)}>
          <p>{node === active ? '2PC coordinator' : ''}</p>
        </Server>
      </div>
    {/each}
  </div>
  {#each PARTICIPANTS as node (node)}
    <ol aria-label="Messages between {letterOf(active)} and {letterOf(node)}">
      {#each messagesOf(node) as message (message.name)}
        <li data-fate={message.fate}>
          {message.to === node ? '↓' : '↑'}
          {textOf(message)}{message.fate === 'dropped' ? ' (lost)' : ''}
        </li>
      {/each}
    </ol>
  {/each}
  {#each PARTICIPANTS as node (node)}
    {const warning = $derived(inDoubt(now).includes(node) ? 'in doubt' : undefined)}
    <Server {node} label="participant" {warning} isDown={isDown(node)}>
      {#each accountsOn(node) as { id, balance, isLocked } (id)}
        <p class={{ 'ui-bad': isLocked }}>
          {accountName(id)} <b>${balance}</b>
          {isLocked ? 'locked' : ''}
        </p>
      {/each}
    </Server>
  {/each}
</div>

<style>
.protocol {
  display: grid;
  grid-template: auto minmax(9.5rem, auto) auto / 1fr 1fr;
  column-gap: var(--space-4);
  max-width: 30rem;
  margin: var(--space-2) auto 0;
  text-align: center;
}

.coordinators {
  display: flex;
  grid-column: 1 / -1;
  gap: var(--space-2);
}

.coordinators > div {
  flex: 1;
}

/* An idle coordinator is narrow, so that both cables lead to the active one. */
.coordinators > .idle {
  flex: 0 0 20%;
}

p {
  padding-block: var(--space-1);
  font-size: var(--text-ui);
}

b {
  font-size: var(--text-h3);
}

ol {
  display: grid;
  gap: 3px;
  place-content: start center;
  padding-block: var(--space-2);
  background: linear-gradient(var(--line-strong) 0 0) center / 2px 100% no-repeat;
}

li {
  min-width: 7rem;
  padding-inline: var(--space-2);
  background: var(--surface);
  border: 2px solid var(--ink-soft);
  border-radius: 1rem;
  font-size: var(--text-label);
  font-weight: 700;
  line-height: 1.2rem;
}

[data-fate='flying'] {
  border-style: dashed;
}

[data-fate='dropped'] {
  background: var(--c-corrupt-wash);
  border-color: var(--c-corrupt);
}
</style>

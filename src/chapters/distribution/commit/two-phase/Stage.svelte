<script lang="ts">
// The stage of the two-phase commit figures: the coordinators above the participants, each with its
// log. Pressing a server crashes or restarts it.

import Log from '../../../../kit/draw/Log.svelte';
import Server from '../../../../kit/draw/Server.svelte';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import { COORDINATOR, labelTwoPhase, switchOf } from './actions.ts';
import Messages from './Messages.svelte';
import { inDoubt, isDown } from './projection.ts';
import type { twoPhase } from './scenario.ts';
import { ANN, COORDINATORS } from './world.ts';

let { player }: { player: PlayerOf<typeof twoPhase> } = $props();

const now = $derived(player.state);
/** The second coordinator appears with its first request. */
const coordinators = $derived(
  COORDINATORS.filter(
    (node) => node === COORDINATOR || now.cluster.network.messages.some(({ to }) => to === node),
  ),
);

function serverOf(node: number) {
  const { action } = switchOf(node, isDown(now, node));
  const [description, onselect] = [labelTwoPhase(action), () => player.act(action)];
  return { node, isDown: isDown(now, node), isTabStop: true, description, onselect };
}
</script>

{#snippet log(node: number)}
  {const own = $derived(now.records.filter((one) => one.node === node))}
  <Log part="log-{node}" records={own.map((one) => ({ ...one, key: one.label }))} />
{/snippet}

<div class="protocol">
  <div class="servers" style:padding-inline={coordinators.length === 1 ? '15%' : undefined}>
    {#each coordinators as node (node)}
      <Server {...serverOf(node)} label="2PC coordinator">{@render log(node)}</Server>
    {/each}
  </div>
  <Messages {player} {coordinators} />
  <div class="servers">
    {#each now.accounts as { id, node, balance, isLocked: locked } (id)}
      <Server {...serverOf(node)} label={inDoubt(now).includes(node) ? 'in doubt' : 'participant'}>
        <div class={['account', { locked }]} data-part="account-{node}">
          <svg viewBox="0 0 30 36" role="img" aria-label={locked ? 'locked' : 'unlocked'}>
            <path d="M8 24V14a7 7 0 0 1 14 0v4" fill="none" data-moves />
            <rect x="2" y="18" width="26" height="17" rx="3" />
          </svg>
          {id === ANN ? 'Ann' : 'Bob'} <b>${balance}</b>
        </div>
        {@render log(node)}
      </Server>
    {/each}
  </div>
</div>

<style>
.protocol {
  --machine-text: var(--text-ui);
  --log-height: 2.6rem;

  display: grid;
  grid-template-rows: auto 1fr auto;
  max-width: 36rem;
  height: 19rem;
  margin: var(--space-3) auto 0;
}

.servers {
  display: flex;
  gap: var(--space-3);
}

.servers :global(.log) {
  gap: var(--space-1);
  margin: var(--space-1) 0 var(--space-1) 2px;
}

.servers :global(.ui-cell) {
  place-content: center;
  min-height: 2rem;
  font-family: var(--font-ui);
  font-size: clamp(var(--text-min), 2.6cqw, 1rem);
}

.account {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  justify-content: center;
  padding-block: var(--space-1);
  outline-offset: -3px;
}

b {
  font-size: var(--text-h2);
}

svg {
  height: 2.5rem;
  fill: var(--surface);
  stroke: var(--line-strong);
  stroke-width: 2.5;
}

.locked {
  background: var(--c-corrupt-wash);
}

.locked svg {
  fill: var(--wrong);
  stroke: var(--wrong);
}

.account:not(.locked) path {
  transform: translateY(-5px);
}
</style>

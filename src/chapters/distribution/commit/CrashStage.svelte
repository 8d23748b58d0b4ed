<script lang="ts">
// The stage of the opening commit figure: the live cluster's map, reduced to one client, two large
// balances, and the messages that carry the transfer. Pressing a server crashes or restarts it.
import { untrack } from 'svelte';
import { prefersReducedMotion, Tween } from 'svelte/motion';
import ClusterMap from '../../../kit/draw/cluster/ClusterMap.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { isDown } from '../../../kit/worlds/database/outage.ts';
import { moneyIn } from '../../../kit/worlds/database/state.ts';
import { nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { crashTransfer } from './crash-scenario.ts';
import { HOP_MS } from './crash-story.ts';
import { drawnState, HOP_TICKS, shownTransfer } from './crash-view.ts';
import { hasEntry, replicasOf } from './steps.ts';
import { ACCOUNTS, AMOUNT, balancesOf, EACH, PAYER, transferIn } from './transfer-scenario.ts';

let { player }: { player: PlayerOf<typeof crashTransfer> } = $props();

const now = $derived(player.state);
const database = $derived(drawnState(now, player.stateAt(Math.max(player.cursor - 1, 0))));
const isCommitted = $derived(transferIn(database) !== undefined);

/** The position of the coins along their cables, from 0 to 1. They rest partway when paused. */
const progress = new Tween(0.5);

$effect(() => {
  const { cursor, playing, state } = player;
  const isInterrupted = player.entries[cursor]?.event.type === 'transfer.crash';
  // Coins for the storage servers rest near the end of their cables, where they don't overlap.
  const rest = state.coins.length > 2 ? 0.85 : 0.5;
  const from = state.step === 'transfer.crash' ? rest : 0;
  const to = isInterrupted ? rest : 1;
  untrack(() => {
    const isStill = !playing || prefersReducedMotion.current;
    void progress.set(isStill ? rest : from, { duration: 0 });
    if (!isStill) void progress.set(to, { duration: HOP_MS / player.speed });
  });
});

function toggle(node: number): void {
  player.act({ do: isDown(now.database, node) ? 'restart' : 'crash', node });
}
</script>

<div class="cluster">
  <ClusterMap
    state={database}
    nowTicks={progress.current * HOP_TICKS}
    clients={[PAYER]}
    transfers={shownTransfer(now)}
    carries={({ id }) => now.coins.find(({ message }) => message === id)?.label}
    onselect={toggle}
  >
    {#snippet insideCoordinator(node)}
      <div class="log">
        {#if isDown(database, node)}
          crashed
        {:else if hasEntry(database, node, now.entry)}
          <span class="entry" class:committed={isCommitted} data-part="entry">
            Ann ${EACH - AMOUNT}<br />Bob ${EACH + AMOUNT}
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
          {@const balance = balancesOf(database, key).find((one) => one.node === node)?.balance}
          <p data-account={name} class:changed={balance !== EACH}>{name} <b>${balance}</b></p>
        {/each}
      </div>
    {/snippet}
  </ClusterMap>
  <p class="total" data-part="total">Ann + Bob = <b>${moneyIn(database) ?? 0}</b></p>
</div>

<style>
.cluster {
  position: relative;
  max-width: 44rem;
  margin-inline: auto;
}

/* The transfer is the only cargo here, so its coins can be larger than in the live cluster. */
.cluster :global([data-cargo]) {
  padding: 3px 7px;
  font-size: 1.05rem;
}

.log {
  display: grid;
  place-content: center;
  height: 100%;
  text-align: center;
  white-space: nowrap;
}

.entry {
  padding-inline: var(--space-2);
  background: var(--f-value);
  border: var(--stroke) dashed var(--x-intent);
  border-radius: 6px;
  font-weight: 700;
  color: var(--f-value-ink);
}

.committed {
  background: var(--x-committed);
  border-color: transparent;
  color: var(--on-solid);
}

.accounts {
  min-height: 3.4rem;
  padding-block: var(--space-1);
  font-size: var(--text-ui);
  font-weight: 600;
  text-align: center;
}

.accounts b {
  display: block;
  font-size: clamp(1.4rem, 36cqw, 2.5rem);
  line-height: 1;
}

.changed b {
  color: var(--x-committed);
}

.total {
  position: absolute;
  inset: auto 0 -0.35rem auto;
  line-height: 1.2;
}

.total b {
  font-size: var(--text-h3);
}
</style>

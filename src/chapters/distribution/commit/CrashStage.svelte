<script lang="ts">
// The stage of the opening commit figure: the live cluster's map, reduced to one client, two large
// balances, and the messages that carry the transfer. Pressing a server crashes or restarts it.
import { untrack } from 'svelte';
import { prefersReducedMotion, Tween } from 'svelte/motion';
import ClusterMap from '../../../kit/draw/cluster/ClusterMap.svelte';
import { actionsAt, scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { isDown } from '../../../kit/worlds/database/outage.ts';
import { moneyIn } from '../../../kit/worlds/database/state.ts';
import { nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import { type crashTransfer, LEADER_CRASHES } from './crash-scenario.ts';
import { drawnState, HOP_TICKS, shownTransfer } from './crash-view.ts';
import type { CrashAction } from './crash-world.ts';
import { hasEntry, replicasOf } from './steps.ts';
import { ACCOUNTS, AMOUNT, balancesOf, EACH, PAYER, transferIn } from './transfer.ts';

let { player }: { player: PlayerOf<typeof crashTransfer> } = $props();

/** The duration of a hop at speed 1, which is slightly less than the player's time per step. */
const HOP_MS = 640;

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

/** Replaces the run instead of forking it, so that experiments don't pile up as branches. */
function playFrom(cursor: number, actions: readonly CrashAction[]): void {
  player.visit({ ...scriptOf(player.scenario), actions }, cursor);
  player.play();
}

function toggle(node: number): void {
  const cursor = Math.max(player.cursor, 1);
  const action = { do: isDown(now.database, node) ? 'restart' : 'crash', node } as const;
  playFrom(cursor, actionsAt(player.run, cursor, action, player.scenario.shorten));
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
          <span class="role">crashed</span>
        {:else if hasEntry(database, node, now.entry)}
          <span class="entry" class:committed={isCommitted}>${AMOUNT} to Bob</span>
          <span>{isCommitted ? 'committed' : 'in its log'}</span>
        {:else}
          <span class="role">{nodeOf(database.cluster, node)?.role}</span>
        {/if}
      </div>
    {/snippet}
    {#snippet inside(node)}
      <div class="accounts">
        {#each ACCOUNTS.filter( ({ key }) => replicasOf(database, key).includes(node) ) as { name, key } (key)}
          {@const balance = balancesOf(database, key).find((one) => one.node === node)?.balance}
          <p data-account={name} class:changed={balance !== EACH}>{name} <b>${balance}</b></p>
        {/each}
      </div>
    {/snippet}
  </ClusterMap>
  <p class="total">Ann + Bob = <b>${moneyIn(database) ?? 0}</b></p>
</div>

<div class="controls">
  <button
    class="action"
    type="button"
    data-kind="fault"
    onclick={() => playFrom(1, LEADER_CRASHES)}
  >
    Crash the leader midway
  </button>
  <button class="action" type="button" onclick={() => playFrom(1, player.scenario.script)}>
    Send ${AMOUNT}
  </button>
  <p>Or press any server to crash it.</p>
</div>

<style>
.cluster {
  position: relative;
  max-width: 44rem;
  margin-inline: auto;
}

p {
  margin: 0;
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
  font-size: var(--text-min);
  text-align: center;
  white-space: nowrap;
}

.role {
  font-size: var(--text-ui);
}

.entry {
  padding-inline: 3px;
  background: var(--f-value);
  border: var(--stroke) dashed var(--x-intent);
  border-radius: 1rem;
  font-size: var(--machine-text, var(--text-label));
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

.controls {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);
  align-items: center;
  justify-content: center;
  margin-block-start: var(--space-4);
}

.controls p {
  font-size: var(--text-label);
  line-height: 1.2;
  color: var(--ink-soft);
}
</style>

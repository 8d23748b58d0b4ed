<script lang="ts">
// The stage of the opening commit figure, in which coins carry the transfer from server to server.
// Pressing a server crashes or restarts it.
import { untrack } from 'svelte';
import { prefersReducedMotion, Tween } from 'svelte/motion';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { isDown } from '../../../kit/worlds/database/outage.ts';
import Bank from './Bank.svelte';
import { cargoText, drawnState, HOP_TICKS } from './crash-projection.ts';
import type { crashTransfer } from './crash-scenario.ts';
import { HOP_MS } from './crash-story.ts';

interface Props {
  player: PlayerOf<typeof crashTransfer>;
}
let { player }: Props = $props();

const now = $derived(player.state);
const database = $derived(drawnState(now, player.stateAt(Math.max(player.cursor - 1, 0))));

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

<Bank
  state={database}
  entry={now.entry}
  nowTicks={progress.current * HOP_TICKS}
  attempts={now.requests}
  carries={(message) => cargoText(now, message)}
  onselect={toggle}
  isClientDown={now.isClientDown}
/>

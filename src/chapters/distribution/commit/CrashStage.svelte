<script lang="ts">
// The stage of the opening commit figure, in which coins carry the transfer from server to server.
// Pressing a server crashes or restarts it.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { isDown } from '../../../systems/database/outage.ts';
import Bank from './Bank.svelte';
import { cargoText, drawnState, HOP_TICKS } from './crash-projection.ts';
import type { crashTransfer } from './crash-scenario.ts';

let { player }: { player: PlayerOf<typeof crashTransfer> } = $props();

const now = $derived(player.state);
const database = $derived(drawnState(now, player.stateAt(Math.max(player.cursor - 1, 0))));

/** The position of the coins along their cables, from 0 to 1. They rest partway when paused. */
const progress = $derived.by(() => {
  const isInterrupted = player.entries[player.cursor]?.event.type === 'transfer.crash';
  // Coins for the storage servers rest near the end of their cables, where they don't overlap.
  const rest = now.coins.length > 2 ? 0.85 : 0.5;
  const from = now.step === 'transfer.crash' ? rest : 0;
  const to = player.playing && !isInterrupted ? 1 : rest;
  return from + (player.leg?.progress ?? 1) * (to - from);
});

function toggle(node: number): void {
  player.act({ do: isDown(now.database, node) ? 'restart' : 'crash', node });
}
</script>

<Bank
  state={database}
  entry={now.entry}
  nowTicks={progress * HOP_TICKS}
  attempts={now.requests}
  carries={(message) => cargoText(now, message)}
  onselect={toggle}
  isClientDown={now.isClientDown}
/>

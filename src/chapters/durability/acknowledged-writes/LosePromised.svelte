<script lang="ts">
// Exercise: lose a write that was acknowledged as durable.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { LIED_TO, losesPromised, noOrders } from './checks.ts';
import OrdersFigure from './OrdersFigure.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="files-sync-crash/lose-promised"
  {label}
  title="Lose a “durable” write"
  scenario={noOrders}
  check={losesPromised}
  hints={[
    'With sync full, the store acknowledges a write only after the disk confirms it. You need a false confirmation.',
    'Let the disk lie before you write, not after.',
  ]}
  solution={{
    actions: LIED_TO,
    message:
      'Let the disk lie, write with sync full, cut the power, and turn it on again. The store behaves correctly, but the disk doesn’t.',
  }}
  {children}
>
  {#snippet arena(player)}
    <OrdersFigure
      {player}
      id="lose-promised"
      question="{label}: Can a synced order be lost?"
      offersLie
    />
  {/snippet}
</HistoryExercise>

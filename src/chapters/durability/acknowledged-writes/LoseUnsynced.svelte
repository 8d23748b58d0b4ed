<script lang="ts">
// Exercise: lose a write that was acknowledged as written but not synced.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { losesUnsynced, noOrders, UNSYNCED } from './checks.ts';
import OrdersFigure from './OrdersFigure.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="files-sync-crash/lose-unsynced"
  {label}
  title="Lose an acknowledged write"
  scenario={noOrders}
  check={losesUnsynced}
  hints={[
    'Which sync mode acknowledges a write without syncing it?',
    'The order must be only in the page cache when the power fails.',
  ]}
  solution={{
    actions: UNSYNCED,
    message: 'Write with sync none, cut the power, and turn it on again.',
  }}
  {children}
>
  {#snippet arena(player)}
    <OrdersFigure
      {player}
      id="lose-unsynced"
      question="{label}: Which orders are at risk?"
      firstSync="full"
    />
  {/snippet}
</HistoryExercise>

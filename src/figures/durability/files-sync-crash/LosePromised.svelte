<script lang="ts">
// Exercise: lose a write that was acknowledged as durable.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Promises from '../acknowledged-writes/Promise.svelte';
import { promiseAtStart } from '../acknowledged-writes/scenario.ts';
import { LIED_TO, losesPromised } from './checks.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="files-sync-crash/lose-promised"
  {label}
  title="Lose a write that was “durable”"
  scenario={promiseAtStart}
  check={losesPromised}
  hints={[
    'With sync full the client is told “durable” only when the disk has said so. So the disk has to say it wrongly.',
    'Let the disk lie before you write, not after.',
  ]}
  solution={{
    actions: LIED_TO,
    say: 'Let the disk lie, write with sync full, cut the power, and restart with all lost. The store did everything right.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Promises {player} id="lose-promised" question="Can a store keep its word on a disk that doesn’t?" />
  {/snippet}
</HistoryExercise>

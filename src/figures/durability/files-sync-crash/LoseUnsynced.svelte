<script lang="ts">
// Exercise: lose a write that was acknowledged as written but not synced.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Promises from '../acknowledged-writes/Promise.svelte';
import { promiseAtStart } from '../acknowledged-writes/scenario.ts';
import { losesUnsynced, UNSYNCED } from './checks.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="files-sync-crash/lose-unsynced"
  {label}
  title="Lose a write that was “done”"
  scenario={promiseAtStart}
  check={losesUnsynced}
  hints={[
    'Which sync mode answers the client before it has asked the disk?',
    'An order has to be in the page cache, and nowhere else, when the power goes. And the disk must not have been quick by chance.',
  ]}
  solution={{
    actions: UNSYNCED,
    say: 'Write with sync none, cut the power, and restart with all that was in doubt lost.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Promises {player} id="lose-unsynced" question="What does “done” promise?" />
  {/snippet}
</HistoryExercise>

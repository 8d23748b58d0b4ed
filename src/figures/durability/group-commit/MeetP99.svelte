<script lang="ts">
// Exercise: choose group commit settings that meet limits on both p99 latency and sync count.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { meetsP99, SOLUTION } from './check.ts';
import GroupCommit from './GroupCommit.svelte';
import { meetP99 } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="group-commit/meet-p99"
  {label}
  title="Meet a p99"
  scenario={meetP99}
  check={meetsP99}
  hints={[
    'With one write in a group the queue only grows: clients come twice as fast as syncs are done. Allow larger groups first.',
    'Then too many syncs are left, each for two or three writes. Let the first in line wait a little for company.',
    'A client that waits for others also waits for the sync, and may have found the disk busy before. Look at the worst case.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Groups of eight, and a wait of 4.0 ms: the worst case is the wait and one sync of 2.0 ms.',
  }}
  {children}
>
  {#snippet arena(player)}
    <GroupCommit {player} id="meet-p99" question="Short waits and few syncs: which rules give both?" fixedLoad />
  {/snippet}
</HistoryExercise>

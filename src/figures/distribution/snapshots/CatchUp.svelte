<script lang="ts">
// Exercise: catch a server up with half the bytes that log replication would send.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { catchesUpCheaply, SOLUTION } from './check.ts';
import { catchUp } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="snapshots/catch-up"
  {label}
  title="Catch up cheaply"
  scenario={catchUp}
  check={catchesUpCheaply}
  hints={[
    'A log grows with every write, a snapshot only with the data. When is the difference large?',
    'Overwritten values are in the log, but not in the snapshot. One key is enough.',
    'A snapshot is written now and then, and what comes after it is sent as entries. Write several times before you heal the network.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Write x again and again, and then heal the network. The log has every value that x ever had, and the snapshot only the last one.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={catchUp}
      {player}
      id="catch-up"
      stage="logs"
      lenses={['logs', 'ring', 'space-time', 'clients']}
      question="What does it cost to bring C up to date?"
    />
  {/snippet}
</HistoryExercise>

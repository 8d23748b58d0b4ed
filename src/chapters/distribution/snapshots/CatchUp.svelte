<script lang="ts">
// Exercise: catch a server up with half the bytes that log replication would send.
import type { Snippet } from 'svelte';
import ClusterExercise from '../../../kit/worlds/raft/ClusterExercise.svelte';
import { catchesUpCheaply, SOLUTION } from './check.ts';
import { catchUp } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<ClusterExercise
  id="snapshots/catch-up"
  {label}
  title="Catch up cheaply"
  scenario={catchUp}
  check={catchesUpCheaply}
  hints={[
    'The log grows with every write, but a snapshot grows only with the data. Which workload makes the difference largest?',
    'Overwritten values remain in the log but not in the snapshot, so one key is enough.',
    'Entries after the latest snapshot are still sent individually. Write several batches before you heal the network.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Overwrite x many times, and then heal the network. The log contains every value that x has had, but the snapshot contains only one.',
  }}
  question="What does it cost to bring C up to date?"
  figure={{ stage: 'logs', tabs: ['logs', 'ring', 'space-time', 'clients'] }}
  {children}
/>

<script lang="ts">
// Exercise: lose an entry that is durable on one server but not committed.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { LOSE_SOLUTION, losesOne } from './check.ts';
import { LOSE_STEP_TICKS, loseOne } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
  id="replication/lose-one"
  {label}
  title="Lose an entry"
  scenario={loseOne}
  check={losesOne}
  hints={[
    'A committed entry can’t be lost, so you need an entry that reaches only a minority of the servers.',
    'An isolated leader keeps accepting writes for about 300 ms, until it notices that it has lost its quorum. Isolate the leader, and then write.',
    'Let the other servers elect a new leader, which appends its own entry. Then heal the network.',
  ]}
  solution={{
    actions: LOSE_SOLUTION,
    message:
      'Isolate the leader and write, so that the entry reaches only the leader’s disk. The other servers elect a new leader, whose first entry has the same index. When the network heals, the old leader sees the higher term and replaces its conflicting entry.',
  }}
  question="What can a leader lose?"
  figure={{ stage: 'logs', tabs: ['logs', 'ring'], forTicks: LOSE_STEP_TICKS }}
  {children}
/>

<script lang="ts">
// Exercise: get a stale read from a cluster that uses lease reads.
import type { Snippet } from 'svelte';
import { letterOf } from '../../../kit/draw/nodes.ts';
import ClusterExercise from '../../../kit/worlds/raft/ClusterExercise.svelte';
import { breaksLease, SOLUTION } from './check.ts';
import Judgment from './Judgment.svelte';
import { breakLease } from './lease-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const FROM_TICKS = 450_000;
const TO_TICKS = 2_200_000;
</script>

<ClusterExercise
  id="linearizability/break-a-lease"
  {label}
  title="Break a lease"
  scenario={breakLease}
  check={breaksLease}
  hints={[
    'A stale read must come from a server that doesn’t know about the newer value, such as a leader that was deposed without noticing.',
    'Isolate the leader, and write to the other servers. That isn’t enough by itself, because the old leader’s clock tells it when its lease expires.',
    'Slow the leader’s clock first. Then isolate it immediately, before its late heartbeats trigger an election. Finally, have k put a value and m read it.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Slow the leader’s clock, and then isolate it. The other servers elect a new leader and commit a write. When m reads from the old leader, the slow clock shows that its lease is still valid.',
  }}
  question="Can you cause a stale read?"
  figure={{ forTicks: 450_000 }}
  {children}
>
  {#snippet beside(player)}
    <Judgment
      entries={player.entries.slice(0, player.cursor)}
      lanes={player.state.clients.map(letterOf)}
      fromTicks={FROM_TICKS}
      toTicks={TO_TICKS}
    />
  {/snippet}
</ClusterExercise>

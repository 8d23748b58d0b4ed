<script lang="ts">
// Exercise: get a stale read from a cluster that uses lease reads.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { breaksLease, SOLUTION } from './check.ts';
import { breakLease } from './lease-scenario.ts';
import ReadScene from './ReadScene.svelte';
import VerdictStamp from './VerdictStamp.svelte';
import { judge } from './verdict.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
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
  figure={{ tabs: [] }}
  {children}
>
  {#snippet opening({ state, nowTicks, entries, cursor })}
    <div class="lease ui-narrow">
      <ReadScene {state} {nowTicks} />
      <VerdictStamp verdict={judge(entries.slice(0, cursor)).verdict} />
    </div>
  {/snippet}
</RaftExercise>

<style>
.lease {
  --scene-height: 15rem;
  --scene-height-wide: 17rem;
  --server-height: 3.6em;

  max-width: 26rem;
  text-align: center;
}
</style>

<script lang="ts">
// Exercise: try to lose an acknowledged write.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { KEEP_SOLUTION, keepsOne } from './check.ts';
import { keepOne } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
  id="replication/keep-one"
  {label}
  title="Try to lose an acknowledged write"
  scenario={keepOne}
  check={keepsOne}
  hints={[
    'Press Put, and then crash each new leader. In the Ring tab, you can select any server and crash or isolate it.',
    'Any three servers that can reach each other form a quorum.',
  ]}
  solution={{
    actions: KEEP_SOLUTION,
    message:
      'Crash the leader and then its successor, restart one server, and crash another. Any three servers include one that has the entry, and only a server with the entry can win their votes.',
  }}
  question="Can the write be lost?"
  figure={{ stage: 'logs', tabs: ['logs', 'ring'] }}
  {children}
/>

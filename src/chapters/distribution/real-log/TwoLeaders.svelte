<script lang="ts">
// Exercise: elect two leaders in one term. The election safety invariant checks the result.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { SOLUTION, twoInOneTerm } from './check.ts';
import { twoLeaders } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
  id="real-log/two-leaders"
  {label}
  title="Two leaders in one term"
  scenario={twoLeaders}
  check={twoInOneTerm}
  hints={[
    'Any two majorities of three servers overlap. The server that they share must be B, which has to vote, lose that vote, and vote again in the same term.',
    'The second candidate must not know about the first election. Isolate C before a leader is elected.',
    'After B restarts, it must not hear from the first leader. Which server do you need to isolate before restarting B?',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Isolate C, and let A and B elect a leader. Crash B, whose disk has persisted nothing. Isolate A so that B can’t learn about the first election, and restart B. B and C are now both in their initial state, so they elect a second leader in the same term.',
  }}
  question="Can B be made to vote twice?"
  figure={{ tabs: ['ring'] }}
  {children}
/>

<script lang="ts">
// Exercise: elect two leaders in one term by choosing the order of events.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { SOLUTION, twoLeaders } from './check.ts';
import QuorumScene from './QuorumScene.svelte';
import { byHand } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
  id="membership/two-leaders"
  {label}
  title="Two leaders in one term"
  scenario={byHand}
  check={twoLeaders}
  hints={[
    'A, B or C needs two votes to win, and D or E needs three. Each server votes once per term, so five votes are just enough.',
    'Both candidates must run in the same term, so let both time out before any message is delivered.',
    'C will vote for D even though it has the old configuration, because a voter doesn’t check whether the candidate is a member.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'A and D time out. A’s request reaches B, D’s requests reach C and E, and then the responses arrive. A has two votes out of three, and D has three out of five.',
  }}
  question="Can two servers win one term?"
  figure={{ tabs: [] }}
  {children}
>
  {#snippet opening({ state, nowTicks })}<QuorumScene {state} {nowTicks} isDirect />{/snippet}
</RaftExercise>

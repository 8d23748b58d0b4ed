<script lang="ts">
// Exercise: cause three split votes in a row by changing only the timing.
import type { Snippet } from 'svelte';
import RaftExercise from '../../../systems/raft/draw/RaftExercise.svelte';
import { SOLUTION, splitsThrice } from './check.ts';
import { threeSplits } from './scenario.ts';
import VoteScene from './VoteScene.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<RaftExercise
  id="election/three-splits"
  {label}
  title="Three terms without a leader"
  scenario={threeSplits}
  check={splitsThrice}
  hints={[
    'A vote can split when a second server becomes a candidate before the first candidate’s requests arrive. What makes that likely?',
    'Compare the network latency with the spread of the election timeouts.',
    'Timeouts range from 150 to 300 ms. Make messages take just as long, and then run the cluster.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'When messages take 150 to 300 ms, heartbeats, vote requests and responses all arrive late. Another server times out before a candidate can collect a majority.',
  }}
  question="Can you keep the vote split?"
  figure={{ tabs: [] }}
  {children}
>
  {#snippet opening({ state, nowTicks })}<VoteScene {state} {nowTicks} hasTape />{/snippet}
</RaftExercise>

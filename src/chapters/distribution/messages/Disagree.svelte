<script lang="ts">
// Exercise: make two servers disagree about the third by interfering only with messages.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { disagree, SOLUTION_DISAGREE } from './check.ts';
import Messages from './Messages.svelte';
import { twoOpinions } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="messages/disagree"
  {label}
  title="Conflicting views"
  scenario={twoOpinions}
  check={disagree}
  hints={[
    'Each server sends a separate heartbeat to each peer, so choose one sender and one receiver.',
    'Heartbeats are sent every 50 ms, and the timeout is 120 ms. How many consecutive heartbeats must be lost?',
    'Two in a row are enough. Play until C sends again, select its heartbeat to A, and drop it. Then drop the next one.',
  ]}
  solution={{
    actions: SOLUTION_DISAGREE,
    message:
      'Two consecutive heartbeats from C to A are dropped, while those from C to B still arrive.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Messages {player} id="two-opinions" question="Can A suspect a server that B trusts?" />
  {/snippet}
</HistoryExercise>

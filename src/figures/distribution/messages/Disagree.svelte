<script lang="ts">
// Exercise: make two servers disagree about the third by interfering only with messages.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { disagree, SOLUTION_DISAGREE } from './check.ts';
import Messages from './Messages.svelte';
import { twoOpinions } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="messages/disagree"
  {label}
  title="Two opinions"
  scenario={twoOpinions}
  check={disagree}
  hints={[
    'Choose a sender and a receiver. The other receiver gets heartbeats of its own: each is sent twice.',
    'Heartbeats leave every 50 ms, and the timeout is 120 ms. How many in a row must not come?',
    'Two in a row are enough. Play on until C has sent again, pick its line to A and drop it; then the one after it.',
  ]}
  solution={{
    actions: SOLUTION_DISAGREE,
    say: 'The heartbeats from C to A are dropped, one after the other. Those from C to B arrive.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Messages {player} id="two-opinions" question="Can A suspect a server that B trusts?" fixedTimeout />
  {/snippet}
</HistoryExercise>

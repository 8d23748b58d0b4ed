<script lang="ts">
// Exercise: make two servers disagree about the third by interfering only with messages.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { disagree, SOLUTION_DISAGREE } from './check.ts';
import Stage from './Stage.svelte';
import { twoOpinions } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="messages/disagree"
  {label}
  title="Conflicting views"
  scenario={twoOpinions}
  check={disagree}
  hints={[
    'Each server sends a separate heartbeat to each peer, so choose one sender and one receiver.',
    'Heartbeats are sent every 50 ms, and the timeout is 120 ms. How many consecutive heartbeats must be lost?',
    'Two in a row are enough. Run the servers, select a heartbeat from C to A, and drop it. Then drop the next one.',
  ]}
  solution={{
    actions: SOLUTION_DISAGREE,
    message:
      'Two consecutive heartbeats from C to A are dropped, while those from C to B still arrive.',
  }}
  question="Can A suspect a server that B trusts?"
  stageLabel="Space-time"
  stageHeight="32rem"
  {children}
>
  {#snippet stage(player)}<Stage {player} />{/snippet}
</FigureExercise>

<script lang="ts">
// Exercise: cause three split votes in a row by changing only the timing.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { SOLUTION, splitsThrice } from './check.ts';
import { threeSplits } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="election/three-splits"
  {label}
  title="Three terms without a leader"
  scenario={threeSplits}
  check={splitsThrice}
  hints={[
    'A vote is split when a second server asks before the first one’s request has arrived everywhere. What makes that likely?',
    'Two times are compared: how long a request takes, and how far apart the timeouts are drawn. You can’t change the second one here.',
    'Timeouts are drawn from 150 to 300 ms. Let messages take as long, and then let time go by.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'When messages take 150 to 300 ms, heartbeats, requests and votes are all late. Before the votes can be counted, another server’s timeout has run out.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={threeSplits}
      {player}
      id="three-splits"
      question="Can you keep five healthy servers from agreeing?"
    />
  {/snippet}
</HistoryExercise>

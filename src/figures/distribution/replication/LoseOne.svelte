<script lang="ts">
// Exercise: lose an entry that is durable on one server but not committed.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { LOSE_SOLUTION, losesOne } from './lose-check.ts';
import { LOSE_STEP_TICKS, loseOne } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="replication/lose-one"
  {label}
  title="Lose an entry"
  scenario={loseOne}
  check={losesOne}
  hints={[
    'An entry is safe when a majority has it. So the leader needs one that only a few servers have.',
    'A leader that is cut off accepts writes until it notices that it has no majority. That takes about 300 ms. Cut it off, and write.',
    'Let the others elect a new leader, which writes an entry of its own. Then heal the network.',
  ]}
  solution={{
    actions: LOSE_SOLUTION,
    say: 'Cut the leader off and write: the entry is only on its own disk. The others elect a leader, whose first entry has the same index. When the network is healed, the old leader sees a higher term and adopts the new leader’s log.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={loseOne}
      {player}
      id="lose-one"
      forTicks={LOSE_STEP_TICKS}
      question="What can a leader lose?"
    />
  {/snippet}
</HistoryExercise>

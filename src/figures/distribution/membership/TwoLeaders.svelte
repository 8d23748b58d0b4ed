<script lang="ts">
// Exercise: elect two leaders in one term by choosing the order of events.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import Beliefs from './Beliefs.svelte';
import { SOLUTION, twoLeaders } from './check.ts';
import { MOVE_TICKS } from './moves.ts';
import { byHand } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="membership/two-leaders"
  {label}
  title="Two leaders in one term"
  scenario={byHand}
  check={twoLeaders}
  hints={[
    'One of A, B and C needs two votes, and D or E needs three. Every server has one vote in a term, so the five votes are just enough.',
    'Both candidates have to ask in the same term: let both timeouts run out before any message arrives.',
    'C has the old configuration, and votes for D nevertheless: a voter doesn’t check whether the candidate is a member.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'The timeouts of A and D run out. The request of A reaches B, those of D reach C and E, and then the answers arrive. A has two votes of three, and D three of five.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={byHand}
      {player}
      id={byHand.id}
      lenses={['ring', 'logs']}
      forTicks={MOVE_TICKS}
      question="Who votes for whom?"
    >
      {#snippet beside(own)}
        <Beliefs state={own.state} />
      {/snippet}
    </ClusterFigure>
  {/snippet}
</HistoryExercise>

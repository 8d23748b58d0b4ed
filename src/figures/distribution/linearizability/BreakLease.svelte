<script lang="ts">
// Exercise: get a stale read from a cluster that uses lease reads.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { letterOf } from '../../../marks/nodes.ts';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { breaksLease, SOLUTION } from './check.ts';
import Judgment from './Judgment.svelte';
import { breakLease } from './lease-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const FROM_TICKS = 450_000;
const TO_TICKS = 2_200_000;
</script>

<HistoryExercise
  id="linearizability/break-a-lease"
  {label}
  title="Break a lease"
  scenario={breakLease}
  check={breaksLease}
  hints={[
    'A stale answer has to come from a server that doesn’t know that there is a newer value: a leader that was replaced without noticing.',
    'Cut the leader off, and let the others write. It would still notice in time that its lease has run out, by its own clock.',
    'So its clock has to be slow before it is cut off; afterwards it is too late. Then cut it off at once, or the others replace it because its heartbeats are late. Then press Put, and let l get.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'The leader’s clock is slowed down, and then the leader is cut off. The others elect a new one and write. When l asks the old leader, its clock says that the lease has just begun.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure
      scenario={breakLease}
      {player}
      id="break-a-lease"
      question="Can you get an answer that is out of date?"
      forTicks={450_000}
    >
      {#snippet beside(player)}
        <Judgment
          entries={player.entries.slice(0, player.cursor)}
          lanes={player.state.clients.map(letterOf)}
          fromTicks={FROM_TICKS}
          toTicks={TO_TICKS}
        />
      {/snippet}
    </ClusterFigure>
  {/snippet}
</HistoryExercise>

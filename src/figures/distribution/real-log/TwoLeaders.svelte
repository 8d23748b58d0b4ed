<script lang="ts">
// Exercise: elect two leaders in one term. The election safety invariant checks the result.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import ClusterFigure from '../../shared/cluster/ClusterFigure.svelte';
import { SOLUTION, twoInOneTerm } from './check.ts';
import { twoLeaders } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="real-log/two-leaders"
  {label}
  title="Two leaders in one term"
  scenario={twoLeaders}
  check={twoInOneTerm}
  hints={[
    'With three servers, any two majorities have one in common. Let it be B, which has to vote twice in the same term and forget in between.',
    'The second vote has to be asked for by a server that is still in the old term, and hasn’t heard of the first election. Cut C off before there is a leader.',
    'When B is back, it must not hear from the first leader. Which server has to be cut off before you restart B?',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Cut C off, and A and B elect one of them. Crash B, whose disk has kept nothing. Cut A off, so that it can’t tell B what has happened, and restart B. B and C are both where they began, and elect a leader in the same term.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ClusterFigure scenario={twoLeaders} {player} id="two-leaders" question="Can B be made to vote twice?" />
  {/snippet}
</HistoryExercise>

<script lang="ts">
// Exercise: crash one server so that the others can neither commit nor abort.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { BLOCKED, twoPhase } from '../two-phase/scenario.ts';
import TwoPhase from '../two-phase/TwoPhase.svelte';
import { blocksTwoPhase } from './stuck.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="commit/block-two-phase"
  {label}
  title="Stop two-phase commit"
  scenario={twoPhase}
  check={blocksTwoPhase}
  hints={[
    'A participant that hasn’t voted may still abort by itself. One that has voted yes may not.',
    'Pick the vote that leaves last, and crash the coordinator right after it was sent.',
  ]}
  solution={{
    actions: BLOCKED,
    say: 'The coordinator dies when both have voted, and before either is told what was decided.',
  }}
  {children}
>
  {#snippet arena(player)}
    <TwoPhase {player} />
  {/snippet}
</HistoryExercise>

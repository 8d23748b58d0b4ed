<script lang="ts">
// Exercise: crash one server so that the others can neither commit nor abort.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { blocksTwoPhase } from './two-phase/check.ts';
import Stage from './two-phase/Stage.svelte';
import { BLOCKED, twoPhase } from './two-phase/scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="commit/block-two-phase"
  {label}
  title="Block two-phase commit"
  scenario={twoPhase}
  check={blocksTwoPhase}
  hints={[
    'A participant that hasn’t voted can still abort on its own. A participant that has voted yes cannot.',
    'Press Step until both participants have voted, and then crash C.',
  ]}
  solution={{
    actions: BLOCKED,
    message:
      'Crash the coordinator after both participants have voted, but before either learns the decision.',
  }}
  question="When does a crash of C block the others?"
  stageHeight="20rem"
  {children}
>
  {#snippet stage(player)}<Stage {player} />{/snippet}
</FigureExercise>

<script lang="ts">
// Exercise: make a server suspect a peer that is up.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { SOLUTION, suspectsLiveServer } from './check.ts';
import Stage from './Stage.svelte';
import { falseSuspicion } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="messages/false-suspicion"
  {label}
  title="Cause a false suspicion"
  scenario={falseSuspicion}
  check={suspectsLiveServer}
  hints={[
    'A server is suspected when its heartbeats are missing for longer than the timeout. What could stop it from sending them, or stop them from arriving?',
    'Losing one heartbeat isn’t enough, because the next one arrives before the timeout expires. The fault has to last longer.',
    'Pause a server for longer than the timeout.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'B is paused for longer than the timeout. It could resume at any time, but its peers receive no heartbeats from it.',
  }}
  question="Can a healthy server be suspected?"
  stageLabel="Space-time"
  stageHeight="32rem"
  {children}
>
  {#snippet stage(player)}<Stage {player} />{/snippet}
</FigureExercise>

<script lang="ts" module>
import { prepare } from '../../../player/history.ts';
import { ANSWERED_MIN, burst, LIMIT_MS, SOLUTION, survives } from './burst.ts';

await prepare(burst);
</script>

<script lang="ts">
// An exercise in choosing connection and queue limits that keep latency low during a burst.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../exercise/FigureExercise.svelte';
import BurstStage from './BurstStage.svelte';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="load/burst"
  {label}
  title="Keep the p99 under {LIMIT_MS} ms through a burst"
  scenario={burst}
  check={survives}
  hints={[
    'A request that waits behind 20 others has to wait until all of them are answered. So the length of the queue decides how long it takes.',
    'Connections are a queue, too: the database works on what they bring one after the other.',
    `With few connections the servers have little to do. At least ${ANSWERED_MIN} answers need about 8 of them, or a short queue.`,
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Let 5 requests wait for 8 connections. No accepted request has more than 12 before it. Without any queue, 8 or 16 connections will do, too.',
  }}
  question="Five times the load, for half a second. Who has to wait?"
  stageLabel="Burst"
  stageHeight="25rem"
  actions="none"
  {children}
>
  {#snippet stage(player)}
    <BurstStage {player} />
  {/snippet}
</FigureExercise>

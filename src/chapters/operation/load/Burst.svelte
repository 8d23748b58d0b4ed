<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { ANSWERED_MIN, burst, LIMIT_MS, SOLUTION, survives } from './burst-scenario.ts';

await prepare(burst);
</script>

<script lang="ts">
// An exercise in choosing connection and queue limits that keep latency low during a burst.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import BurstStage from './BurstStage.svelte';
import { CONNECTIONS, QUEUES } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const UNBOUNDED = 'unbounded';
</script>

<FigureExercise
  id="load/burst"
  {label}
  title="Keep the p99 within {LIMIT_MS} ms through a burst"
  scenario={burst}
  check={survives}
  hints={[
    'A request that is queued behind 20 others must wait for all of them, so the queue length determines its latency.',
    'Connections act as a queue too, because their requests wait for one another inside the database.',
    `Too few connections leave the servers idle. To complete ${ANSWERED_MIN} requests, you need about 8 connections, or fewer with a short queue.`,
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Use 8 connections and a queue limit of 5, so that no accepted request has more than 12 ahead of it. With no queue, 8 or 16 connections also work.',
  }}
  question="How long do requests wait?"
  stageHeight="17rem"
  actions={(player) => [{ label: 'Run the burst', action: () => playWith(player, {}) }]}
  {children}
>
  {#snippet stage(player)}
    <BurstStage state={player.state} />
  {/snippet}
  {#snippet controls(player)}
    {const { connections, queueMax } = $derived(settingsOf(player))}
    <SelectField
      label="Connections"
      options={CONNECTIONS}
      value={connections}
      onchoose={(connections) => playWith(player, { connections })}
    />
    <SelectField
      label="Queue limit"
      options={QUEUES.map((max) => max ?? UNBOUNDED)}
      value={queueMax ?? UNBOUNDED}
      onchoose={(max) => playWith(player, { queueMax: typeof max === 'number' ? max : null })}
    />
  {/snippet}
</FigureExercise>

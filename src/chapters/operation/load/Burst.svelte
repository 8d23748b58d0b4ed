<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { ANSWERED_MIN, burst, LIMIT_MS, SOLUTION, survives } from './burst.ts';

await prepare(burst);
</script>

<script lang="ts">
// An exercise in choosing connection and queue limits that keep latency low during a burst.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import BurstStage from './BurstStage.svelte';
import { CONNECTIONS, QUEUES, setupOf } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const LIMITS = [
  { field: 'connections', name: 'Connections', values: CONNECTIONS },
  { field: 'queueMax', name: 'Queue limit', values: QUEUES },
] as const;
</script>

<FigureExercise
  id="load/burst"
  {label}
  title="Keep the p99 under {LIMIT_MS} ms through a burst"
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
  question="The load is five times higher for half a second. How long do requests wait?"
  stageHeight="21rem"
  actions={(player) => [
    { label: 'Run the burst', action: () => player.actInstead([setupOf(player)]) },
  ]}
  {children}
>
  {#snippet stage(player)}
    <BurstStage state={player.state} />
  {/snippet}
  {#snippet controls(player)}
    {@const setup = setupOf(player)}
    {#each LIMITS as { field, name, values } (field)}
      <label class="ui-field">
        {name}
        <select
          class="control"
          value={String(setup[field] ?? 'unbounded')}
          onchange={({ currentTarget }) =>
            player.actInstead([{ ...setup, [field]: values[currentTarget.selectedIndex] }])}
        >
          {#each values as value (value)}<option>{String(value ?? 'unbounded')}</option>{/each}
        </select>
      </label>
    {/each}
  {/snippet}
</FigureExercise>

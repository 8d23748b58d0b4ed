<script module lang="ts">
import recording from '../../../../content/recorded/scaling-writes/load-tests.json' with { type: 'json' };
import { cacheResults } from './results.ts';
import type { Measurement } from './trial.ts';

cacheResults(recording as Measurement[]);
</script>

<script lang="ts">
// Each server's CPU time, stacked by job, above the throughput of the latest load tests. The shapes
// move from one measurement to the next, but every number is a measured one.
import CostBars from '../../../kit/draw/CostBars.svelte';
import Server from '../../../kit/draw/Server.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { COORDINATORS, nodeOf, percentOf, type ScalingState, type scaling } from './scenario.ts';
import { JOBS, PATHS, PER_SECOND_MAX, SIZES } from './series.ts';

let { player }: { player: PlayerOf<typeof scaling> } = $props();

const now = $derived(player.state);
const others = $derived.by(() => {
  const loads = now.cluster.result?.servers.slice(COORDINATORS).map(({ busy }) => busy) ?? [];
  return loads.length > 0
    ? `${loads.length} added, the busiest at ${percentOf(Math.max(...loads))}%`
    : '';
});

/** Returns a quantity partway from the previous state to the current one. */
function moving(quantityIn: (state: ScalingState) => number): number {
  const { before = player.previous, progress = player.t } = player.between ?? {};
  return quantityIn(before) + progress * (quantityIn(now) - quantityIn(before));
}

const loadOn = ({ cluster }: ScalingState, index: number) => cluster.result?.servers[index];

function shareOf(state: ScalingState, index: number, { costs }: (typeof JOBS)[number]): number {
  return costs.reduce((sum, cost) => sum + (loadOn(state, index)?.busyWith[cost] ?? 0), 0);
}

const bars = $derived(
  now.tests.map(({ line, servers, result }) => ({
    name: `${servers} servers, ${PATHS[line]?.name}`,
    part: `test-${line}-${servers}`,
    count: result?.perSecond,
  })),
);
</script>

<p class="jobs ui-row ui-note">
  CPU:
  {#each JOBS as { name, color } (name)}<span style:--job={color}>{name}</span>{/each}
</p>
<p class="others ui-note">{others}</p>
<ul>
  {#each { length: Math.max(...SIZES) }, index (index)}
    {const load = $derived(loadOn(now, index))}
    {const presence = $derived(moving(({ cluster }) => Number(index < cluster.servers)))}
    {#if presence > 0}
      <li style:flex-grow={presence * (index < COORDINATORS ? 5.5 : 1)} style:opacity={presence}>
        <Server
          node={nodeOf(index)}
          isLeader={load?.role === 'leader'}
          label={index < COORDINATORS ? load?.role : ''}
        >
          <div class="gauge">
            {#each JOBS as job (job.name)}
              <i
                style:background={job.color}
                style:height="{100 * moving((state) => shareOf(state, index, job))}%"
              ></i>
            {/each}
          </div>
          <b class="percent ui-mono">{load ? `${percentOf(load.busy)}%` : ''}</b>
        </Server>
      </li>
    {/if}
  {/each}
</ul>
<div class="tests"><CostBars unit="Commits per second" max={PER_SECOND_MAX} {bars} /></div>

<style>
.jobs {
  gap: 0 var(--space-2);
}

.jobs span {
  padding-inline-start: 3px;
  border-inline-start: 0.9em solid var(--job);
}

.others {
  height: 1.9rem; /* leaves room for the crown */
  text-align: end;
}

ul {
  display: flex;
  height: calc(9.3rem + var(--stage-spare, 0px));
  margin-bottom: var(--space-2);
}

li {
  flex-basis: 0;
  container-type: inline-size;
  padding-inline-end: min(0.3%, 2px);
}

.gauge {
  display: flex;
  flex-direction: column-reverse;
  height: calc(100% - 1.2rem);
}

.percent {
  display: block;
  border-top: 1px solid var(--line-strong);
  line-height: 1.2rem;
  text-align: center;
}

.tests {
  --name-width: 8.5rem;

  height: 7.2rem;
  line-height: 1.2;
}

@container (width < 4.8rem) {
  li :global(.panel > :not(b)) {
    display: none;
  }
}

@container (width < 2rem) {
  li :global(.machine) {
    border: 1px solid var(--line-strong);
    border-radius: 2px;
  }

  li :global(b) {
    visibility: hidden;
  }
}
</style>

<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { roundTrips } from './scenario.ts';

await prepare(roundTrips);
</script>

<script lang="ts">
// Figure: the round trips of a loop, a join and a batch, on one time axis. Each V is a request down
// to the server and its response back up.
import Figure from '../../../kit/ui/Figure.svelte';
import { capitalize, plural } from '../../../kit/text/format.ts';
import { msText } from '../../../kit/text/time.ts';
import Machines from './Machines.svelte';
import { METHOD_NAMES, ORDER_COUNT } from './methods.ts';
import { elapsedTicks, type Traffic, tripCount } from './projection.ts';
import { LATENCY_TICKS } from './world.ts';

/** The axis has room for N+1 round trips. */
const SPAN_TICKS = (ORDER_COUNT + 1) * 2 * LATENCY_TICKS;

const pointsOf = ({ arrivalTicks }: Traffic): string =>
  [0, ...arrivalTicks].map((ticks, count) => `${ticks / SPAN_TICKS},${count % 2}`).join(' ');
</script>

<Figure scenario={roundTrips} question="How long does the page take to load?" storyPresses={3}>
  {#snippet stage({ state, nowTicks })}
    <div class="ui-stack" style:--gap="var(--space-1)">
      <Machines now={state} {nowTicks} />
      {#each METHOD_NAMES as name (name)}
        {const traffic = $derived(state.traffic[name])}
        <div data-method={name} data-part={name}>
          <p class="ui-spread">
            <b>{capitalize(name)}</b>
            {#if traffic.queryCount > 0}
              <b data-part="{name}-total" data-bare>
                {plural(tripCount(traffic), 'round trip')}, {msText(elapsedTicks(traffic))}
              </b>
            {/if}
          </p>
          <div class="lane" aria-hidden="true">
            <div class="rails ui-small"><span>app</span><span>server</span></div>
            <svg viewBox="0 0 1 1" preserveAspectRatio="none">
              <path d="M0 0H1M0 1H1" />
              <polyline points={pointsOf(traffic)} class={{ slow: name === 'loop' }} />
            </svg>
          </div>
        </div>
      {/each}
    </div>
    <p class="axis ui-spread ui-note">
      <span>0</span><span>time →</span><span>{msText(SPAN_TICKS)}</span>
    </p>
  {/snippet}
</Figure>

<style>
.axis {
  margin-inline-start: 2.75rem;
}

.lane {
  display: grid;
  grid-template: calc(1.875rem + var(--stage-spare) / 4) / 2.75rem minmax(0, 1fr);
}

.rails {
  display: grid;
  align-content: space-between;
  line-height: 0.75rem;
}

svg {
  width: 100%;
  height: calc(100% - 0.75rem);
  margin-block: 0.375rem;
  overflow: visible;
}

path,
polyline {
  fill: none;
  stroke: var(--line-strong);
  stroke-linejoin: round;
}

polyline {
  stroke: var(--right);
  stroke-width: 2px;
}

polyline.slow {
  stroke: var(--c-current);
  stroke-width: clamp(0.75px, 0.18cqw, var(--stroke));
}
</style>

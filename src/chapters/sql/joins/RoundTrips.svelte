<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { roundTrips } from './scenario.ts';

await prepare(roundTrips);
</script>

<script lang="ts">
// Figure: the round trips of a loop, a join and a batch, on one time axis.
import Figure from '../../../kit/ui/Figure.svelte';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { msText } from '../../../kit/worlds/time.ts';
import Machines from './Machines.svelte';
import { METHOD_NAMES, ORDER_COUNT } from './methods.ts';
import { elapsedTicks, tripCount } from './projection.ts';
import { abbreviate } from './scenario.ts';
import TripLane from './TripLane.svelte';
import { LATENCY_TICKS } from './world.ts';

/** The axis has room for N+1 round trips. */
const SPAN_TICKS = (ORDER_COUNT + 1) * 2 * LATENCY_TICKS;
</script>

<Figure scenario={roundTrips} question="How long does the page take to load?">
  {#snippet stage({ state, nowTicks })}
    <div class="ui-stack">
      <Machines now={state} {nowTicks} />
      <div class="query" data-part="query">
        <Statement text={abbreviate(state.query) || '-- no query yet'} />
      </div>
      {#each METHOD_NAMES as name (name)}
        {@const traffic = state.traffic[name]}
        <div data-method={name} data-part={name}>
          <p class="ui-spread">
            <span>
              <b>{capitalize(name)}</b>
              {plural(traffic.queryCount, 'query', 'queries')}
            </span>
            {#if traffic.queryCount > 0}
              <b data-part="{name}-total">
                {plural(tripCount(traffic), 'round trip')}, {msText(elapsedTicks(traffic))}
              </b>
            {/if}
          </p>
          <TripLane {traffic} spanTicks={SPAN_TICKS} isSlow={name === 'loop'} />
        </div>
      {/each}
    </div>
    <p class="axis ui-spread ui-note">
      <span>0</span><span>time →</span><span>{msText(SPAN_TICKS)}</span>
    </p>
  {/snippet}
</Figure>

<style>
/* The height of the longest query. */
.query {
  display: grid;
  height: 3.875rem;
}

.axis {
  margin-inline-start: 2.75rem;
}

@container figure (width >= 40rem) {
  .query {
    height: 3.25rem;
  }
}
</style>

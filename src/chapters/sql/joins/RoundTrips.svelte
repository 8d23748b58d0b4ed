<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { roundTrips } from './scenario.ts';

await prepare(roundTrips);
</script>

<script lang="ts">
// Figure: the round trips of a loop, a batch and a join, on one time axis.
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { plural } from '../../../kit/ui/format.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { METHOD_NAMES, METHODS } from './methods.ts';
import { elapsedMs, list, ORDER_COUNTS } from './scenario.ts';
import TripLane from './TripLane.svelte';

const player = new Player(roundTrips);
const now = $derived(player.state);

function choose(orders: number): void {
  const action = list(orders);
  player.replace({ ...scriptOf(roundTrips), actions: [action] }, roundTrips.label(action), 1);
  player.play();
}
</script>

<Figure
  scenario={roundTrips}
  {player}
  question="How long does a list of orders take?"
  stageLabel="Network"
  stageHeight="27rem"
  actions="none"
  source={false}
>
  {#snippet stage()}
    <RadioRow
      label="Orders to list"
      options={ORDER_COUNTS.map((count) => [count, String(count)] as const)}
      value={player.run.history.actions[0]?.orders}
      onchoose={choose}
    />
    {#each METHOD_NAMES as name (name)}
      {@const { trips, keyCount } = now.lanes[name]}
      <div class="method" data-method={name}>
        <p>
          <span>
            <b>{METHODS[name].label}</b>
            {plural(trips.at(-1)?.query ?? 0, 'query', 'queries')}
          </span>
          <span class:done={keyCount !== undefined}>
            {plural(trips.length, 'round trip')}, {elapsedMs(trips)} ms
          </span>
        </p>
        <Statement text={METHODS[name].outline} />
        <TripLane {trips} spanTicks={now.spanTicks} tone={name === 'loop' ? 'slow' : 'fast'} />
      </div>
    {/each}
    <p class="axis">
      <span>0</span><span>time →</span><span>{Math.round(now.spanTicks / TICKS_PER_MS)} ms</span>
    </p>
  {/snippet}
</Figure>

<style>
.method {
  margin-block-start: var(--space-2);
}

p {
  display: flex;
  gap: var(--space-2);
  justify-content: space-between;
  margin: 0;
  font-variant-numeric: tabular-nums;
}

.done {
  font-weight: 600;
}

.axis {
  margin-inline-start: 2.75rem;
  color: var(--ink-soft);
  font-size: var(--text-min);
}
</style>

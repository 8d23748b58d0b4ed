<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { roundTrips } from './scenario.ts';

await prepare(roundTrips);
</script>

<script lang="ts">
// Figure: the round trips of a loop, a batch and a join, on one time axis.
import Figure from '../../../kit/ui/Figure.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { plural } from '../../../kit/ui/format.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { msText } from '../../../kit/worlds/time.ts';
import { METHOD_NAMES, METHODS } from './methods.ts';
import { elapsedMs, fetchedText, listOrders, ORDER_COUNTS } from './scenario.ts';
import TripLane from './TripLane.svelte';

const player = new Player(roundTrips);
const now = $derived(player.state);
const choose = (orders: number) => player.actInstead([listOrders(orders)]);
</script>

<Figure
  {player}
  question="How long does a list of orders take?"
  actions={() => [{ label: 'List 100 orders', action: () => choose(100) }]}
  source={false}
>
  {#snippet stage()}
    <div class="ui-stack">
      {#each METHOD_NAMES as name (name)}
        {@const { trips } = now.traffic[name]}
        <div data-method={name} data-part={name}>
          <p class="ui-spread">
            <span>
              <b>{METHODS[name].label}</b>
              {plural(trips.at(-1)?.query ?? 0, 'query', 'queries')}
            </span>
            <b data-part="{name}-total">
              {plural(trips.length, 'round trip')}, {elapsedMs(trips)} ms
            </b>
          </p>
          <Statement text={METHODS[name].outline} />
          <TripLane {trips} spanTicks={now.spanTicks} isSlow={name === 'loop'} />
          <p class="fetched ui-note">{fetchedText(trips)}</p>
        </div>
      {/each}
    </div>
    <p class="axis ui-spread ui-note">
      <span>0</span><span>time →</span><span>{msText(now.spanTicks)}</span>
    </p>
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Orders"
      options={ORDER_COUNTS.map((count) => [count, String(count)] as const)}
      value={player.run.history.actions[0]?.orders}
      onchoose={choose}
    />
  {/snippet}
</Figure>

<style>
.fetched {
  margin-block-start: -6px;
  font-size: var(--text-min);
  text-align: end;
  white-space: nowrap;
}

.axis {
  margin-inline-start: 2.75rem;
  border-block-start: 1px solid var(--line-strong);
}
</style>

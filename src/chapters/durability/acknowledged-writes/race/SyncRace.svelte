<script lang="ts">
// The figure in which the three sync modes race, until the reader cuts the power.
import { ramp } from '../../../../kit/draw/ramp.ts';
import { Player } from '../../../../kit/play/player.svelte.ts';
import type { Button } from '../../../../kit/ui/Actions.svelte';
import Figure from '../../../../kit/ui/Figure.svelte';
import SyncLane from '../../../../systems/store/draw/SyncLane.svelte';
import { clientAt } from '../../../../systems/store/draw/sync-lane.ts';
import { atRisk } from './projection.ts';
import { syncRace } from './scenario.ts';
import { CACHE_X, SIZE, tilesOf } from './tiles.ts';
import { DELAY_TICKS, MODES, TRIP_TICKS } from './world.ts';

const RULES = {
  none: 'doesn’t sync',
  normal: `syncs after ${DELAY_TICKS / 10} ms`,
  full: 'syncs first',
};

const player = new Player(syncRace);
const { phase, lanes } = $derived(player.state);
const isOff = $derived(phase === 'off');

const buttons: Button[] = $derived([
  {
    action: () => player.actInstead([{ do: 'race' }]),
    label: 'Start the race',
    unavailable: phase === 'racing' && player.playing ? 'The race is running.' : undefined,
  },
  ...player.buttons.slice(1),
]);
</script>

<Figure
  {player}
  question="Is a faster sync mode worth it?"
  storyPresses={2}
  actions={() => buttons}
>
  {#snippet stage()}
    <div class="race">
      {#each MODES as mode, nth (mode)}
        {const lane = $derived(lanes[nth]!)}
        <div style:display="grid" data-part={mode} data-bare>
          <SyncLane
            {player}
            {isOff}
            name="Sync {mode}"
            tiles={phase === 'ready' ? [] : tilesOf(lane, isOff)}
            size={SIZE}
            cacheX={CACHE_X}
            syncTicks={lane.syncTicks}
            note="log"
          >
            {#snippet head()}
              <span class="ui-ellipsis"><b>{mode}</b> {RULES[mode]}</span>
              {#if phase !== 'ready'}
                <span><b>{lane.acknowledged}</b> acknowledged</span>
                <span class={{ missing: !!lane.lost }} data-part="losses">
                  <b>{lane.lost ?? atRisk(lane)}</b>
                  {lane.lost === null ? 'at risk' : 'lost'}
                </span>
              {/if}
            {/snippet}
            {#each lane.sendTicks as sendTicks, client (client)}
              {#if !isOff && sendTicks !== null && player.nowTicks < sendTicks && lane.orders.some((one) => one.client === client)}
                {const left = $derived(ramp(sendTicks - player.nowTicks, [0, TRIP_TICKS]))}
                <i
                  class="shape"
                  data-concept="committed"
                  style:translate="{5 + left * (CACHE_X - 7)}cqw {clientAt(client)[1] + 10}cqh"
                ></i>
              {/if}
            {/each}
          </SyncLane>
        </div>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.race {
  display: grid;
  grid-template-rows: repeat(3, minmax(0, 1fr));
  gap: var(--space-2);
  height: min(21.5rem, var(--stage-room, 100rem) - 1rem);
}

.ui-ellipsis {
  flex: 1;
}

[data-part='losses'] {
  width: 4.25rem;
  padding-inline: var(--space-1);
  text-align: end;
}

.missing {
  background: var(--wrong);
  color: var(--on-solid);
}

/* An acknowledgment. */
i {
  position: absolute;
  width: 7px;
  height: 7px;
  border-radius: 50%;
}
</style>

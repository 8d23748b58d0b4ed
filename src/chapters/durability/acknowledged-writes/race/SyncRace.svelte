<script lang="ts">
// The figure in which the three sync modes race, until the reader cuts the power.
import { Player } from '../../../../kit/play/player.svelte.ts';
import type { Button } from '../../../../kit/ui/Actions.svelte';
import Figure from '../../../../kit/ui/Figure.svelte';
import Lane from './Lane.svelte';
import { syncRace } from './scenario.ts';
import { MODES } from './world.ts';

const player = new Player(syncRace);
const { phase, lanes } = $derived(player.state);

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
      <p class="places ui-note" aria-hidden="true">
        <b>Clients</b><b>{phase === 'off' ? 'Erased from memory' : 'Only in memory'}</b><b>
          On disk
        </b>
      </p>
      {#each MODES as mode, nth (mode)}
        <Lane {mode} lane={lanes[nth]!} {phase} nowTicks={player.nowTicks} />
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.race {
  display: grid;
  grid-template-rows: auto repeat(3, minmax(0, 1fr));
  gap: var(--space-2);
  height: min(21.5rem, var(--stage-room, 100rem) - 1rem);
}

/* The columns match those of Lane.svelte. */
.places {
  display: grid;
  grid-template-columns: 22% 41% 37%;
  line-height: 1;
}
</style>

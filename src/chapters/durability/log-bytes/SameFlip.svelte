<script lang="ts">
// A figure that flips the same bit in two logs with the same writes. One log was synced after every
// write, and the other was never synced.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { logOf } from './projection.ts';
import { flipOf, SCRIPT, sameFlip } from './scenario.ts';
import VouchStrip from './VouchStrip.svelte';
import { WRITES } from './world.ts';

const player = new Player(sameFlip);
const undamaged = player.state;

/** Each of these buttons starts from the undamaged logs. */
const flips = WRITES.map((_, write) => ({
  action: () => player.actInstead([...SCRIPT, flipOf(undamaged, write, 'payload')]),
  label: `Flip record ${write + 1}`,
  kind: 'fault' as const,
  isSuggested: write === 1,
}));
</script>

<Figure
  {player}
  question="The same flip in two logs: torn tail or corruption?"
  actions={({ state, buttons }) => [
    ...flips,
    { action: flipOf(state, 4, 'frame'), label: 'Also flip record 5’s frame', kind: 'fault' },
    ...buttons,
  ]}
>
  {#snippet stage({ state })}
    <div class="ui-stack">
      <p class="ui-note">
        Each bar shows how much of the log was durable when its record was written.
      </p>
      {#each state.cases as each (each.id)}
        <VouchStrip
          log={logOf(state, each.sync)}
          {each}
          sizeBytes={logOf(undamaged, each.sync).written.length}
        />
      {/each}
    </div>
  {/snippet}
</Figure>

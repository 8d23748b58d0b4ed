<script lang="ts">
// A figure that flips the same bit in two logs with the same writes. One log was synced after every
// write, and the other was never synced.
import { showMoment } from '../../../kit/exercise/show-moment.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { caseOf, type LogBytesState, logOf } from './projection.ts';
import SamePredictions from './SamePredictions.svelte';
import { flipOf, sameFlip } from './scenario.ts';
import VouchStrip from './VouchStrip.svelte';
import type { LogAction } from './world.ts';

const player = new Player(sameFlip);

function change(action: LogAction): void {
  player.act(action);
  player.seek(player.length);
}

/** Restores the original log and then flips one bit. */
function flip(state: LogBytesState, write: number, part: 'frame' | 'payload'): void {
  if (!player.buttons[0]?.unavailable) player.act({ do: 'mend' });
  player.seek(player.length);
  change(flipOf(state, write, part));
}
function see(write: number): void {
  flip(player.state, write, 'payload');
  void showMoment(sameFlip.id);
}
</script>

<SamePredictions onsee={see} />

<Figure
  scenario={sameFlip}
  {player}
  question="The same flip in two logs: torn tail or corruption?"
  stageLabel="Logs"
  stageHeight="30rem"
  actions="none"
>
  {#snippet stage({ state })}
    <div class="logs">
      {#each ['sync full', 'sync none'] as id (id)}
        {@const each = caseOf(state, id)}
        {@const whole = logOf(player.stateAt(player.length), each.sync)}
        <VouchStrip log={logOf(state, each.sync)} {each} sizeBytes={whole.written.length} />
      {/each}
      <div class="flips" role="group" aria-label="Flip one bit of both logs">
        <span>Flip a bit in the payload of record</span>
        {#each logOf(state, 'full').records as { write } (write)}
          <button
            class="action"
            type="button"
            data-kind="fault"
            aria-label="record {write + 1}"
            onclick={() => flip(state, write, 'payload')}
          >
            {write + 1}
          </button>
        {/each}
      </div>
      <div class="flips full-rows" role="group" aria-label="More changes">
        <button
          class="action"
          type="button"
          data-kind="fault"
          disabled={logOf(state, 'full').records.length < 5}
          onclick={() => change(flipOf(state, 4, 'frame'))}
        >
          Also flip a bit in record 5’s frame
        </button>
        <button
          class="action"
          type="button"
          disabled={player.buttons[0]?.unavailable !== undefined}
          onclick={() => change({ do: 'mend' })}
        >
          Restore all bytes
        </button>
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.logs {
  display: grid;
  gap: var(--space-6);
}

.flips {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
}

@container figure (width < 40rem) {
  .flips > span {
    width: 100%;
  }
}

.flips + .flips {
  margin-block-start: calc(-1 * var(--space-4));
}
</style>

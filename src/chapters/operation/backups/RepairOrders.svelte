<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { copy, MISTAKE, repair, restore, type ShopPlayer } from './scenario.ts';

await prepare(repair);
</script>

<script lang="ts">
// Exercise: choose the point of a restore and the rows to copy back, so that no valid change is lost.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { checkRepair } from './check.ts';
import Recovery from './Recovery.svelte';
import { statusIn } from './view.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

/** The orders that were placed before the mistake. */
const CHOICES = [1, 2, 3, 4, 5];
let chosen: number[] = $state([]);

const isInCopy = ({ state }: ShopPlayer, id: number) =>
  statusIn(state.copy?.orders ?? [], id) !== undefined;

function actions(player: ShopPlayer) {
  const ids = chosen.filter((id) => isInCopy(player, id));
  const until = player.state.copy?.until ?? 0;
  return [
    {
      label: 'Copy the rows back',
      action: () => player.actInstead([MISTAKE, restore(until), copy(...ids)]),
      unavailable: ids.length > 0 ? undefined : 'Select at least one order.',
    },
  ];
}
</script>

<FigureExercise
  id="backups/repair-orders"
  {label}
  title="Undo only the mistake"
  question="Which rows belong in the cluster?"
  scenario={repair}
  stageHeight="21rem"
  check={checkRepair}
  hints={[
    'Restore the last commit before the mistake. An earlier copy has old versions of some rows.',
    'Compare the copies just before and just after the mistake. The difference is what it deleted.',
  ]}
  solution={{
    actions: [MISTAKE, restore(2), copy(1, 3, 5)],
    message:
      'Restore to 09:25, and copy orders 1, 3 and 5. Order 2 was deleted on purpose, and the cluster has a newer version of order 4.',
  }}
  {actions}
  {children}
>
  {#snippet stage(player)}<Recovery {player} hasStatus />{/snippet}
  {#snippet controls(player)}
    <div class="ui-row" style:--gap="0 0.75rem" role="group" aria-label="Orders to copy">
      <span class="ui-note">Orders</span>
      {#each CHOICES as id (id)}
        <label class="ui-field" style:--gap="2px" style:min-width="2.25rem">
          <input
            type="checkbox"
            value={id}
            bind:group={chosen}
            disabled={!isInCopy(player, id)}
          />{id}
        </label>
      {/each}
    </div>
  {/snippet}
</FigureExercise>

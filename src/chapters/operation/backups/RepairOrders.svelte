<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { copy, MISTAKE, repair, restore, type ShopPlayer } from './scenario.ts';

await prepare(repair);
</script>

<script lang="ts">
// Exercise: choose the point of a restore and the rows to copy back, so that no valid change is lost.
import type { Snippet } from 'svelte';
import { hueOf } from '../../../systems/store/draw/map/layout.ts';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { withChecked } from '../../../kit/ui/checkboxes.ts';
import { checkRepair } from './check.ts';
import Recovery from './Recovery.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();

let chosen: number[] = $state([]);

function actions(player: ShopPlayer) {
  const { until = 0, orders = [] } = player.state.copy ?? {};
  const ids = orders.map(({ id }) => id).filter((id) => chosen.includes(id));
  return [
    {
      label: 'Copy the rows back',
      action: () => player.actInstead([MISTAKE, restore(until), copy(...ids)]),
      unavailable: ids.length > 0 ? undefined : 'Select at least one order in the restored copy.',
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
  stageHeight="18rem"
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
  {#snippet stage(player)}
    <Recovery {player}>
      {#snippet choices()}
        {const orders = $derived(player.state.copy?.orders ?? [])}
        {const ids = $derived(orders.map(({ id }) => id))}
        {#each orders as { id, status } (id)}
          <label class="ui-cell entry-card" data-part="copy-{id}" style:--hue={hueOf(`#${id}`)}>
            <b>
              <input
                type="checkbox"
                value={id}
                bind:checked={
                  () => chosen.includes(id),
                  (isChecked) => (chosen = withChecked(ids, chosen, id, isChecked))
                }
              />#{id}
            </b>
            {status}
          </label>
        {/each}
      {/snippet}
    </Recovery>
  {/snippet}
</FigureExercise>

<style>
input {
  margin: 0 3px 0 0;
  vertical-align: -2px;
}
</style>

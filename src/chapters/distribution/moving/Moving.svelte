<script lang="ts" module>
// Figure: splitting and moving ranges to spread the load of one busy server.
import { prepare } from '../../../kit/play/history.ts';
import { moving } from './scenario.ts';

await prepare(moving);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { PRODUCT_KEYS } from './load.ts';
import { buttonsAt, choicesIn } from './rebalance.ts';
import ServersStage from './ServersStage.svelte';

let chosen = $state('eel');

function buttonsOf(player: PlayerOf<typeof moving>, tab: string) {
  // A press during playback takes effect after the current action, so it must fit the final state.
  const now = player.playing ? player.stateAt(player.length) : player.state;
  return tab === 'heat' ? buttonsAt(now, chosen) : choicesIn(now);
}
</script>

<Figure
  scenario={moving}
  question="One server does all the work. How can the others share it?"
  stageLabel="Cluster"
  stageHeight="27rem"
  actions={buttonsOf}
  tabs={[{ id: 'heat', label: 'Heat map', body: heatMap }]}
>
  {#snippet stage(player)}<ServersStage state={player.state} />{/snippet}
</Figure>

{#snippet heatMap(player: PlayerOf<typeof moving>)}
  <Lazy
    load={() => import('./MovingStage.svelte')}
    props={{
      state: player.state,
      keys: PRODUCT_KEYS,
      chosen,
      onchoose: (key: string) => (chosen = key),
    }}
  />
{/snippet}

<script lang="ts">
// The Bloom filter figure, which shows the bits that each key sets and each lookup tests.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { untilFalsePositive } from './next-false-positive.ts';
import ProbeStage from './ProbeStage.svelte';
import { bloom } from './scenario.ts';

function buttonsOf(player: PlayerOf<typeof bloom>) {
  const action = () => {
    player.pause();
    player.act(untilFalsePositive(player.run, player.cursor));
  };
  const { unavailable } = player.buttons[0] ?? {};
  return [...player.buttons, { action, label: 'Find a false positive', unavailable }];
}
</script>

<Figure
  scenario={bloom}
  question="Is this key in the table?"
  stageLabel="Bits"
  stageHeight="21rem"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
  actions={buttonsOf}
>
  {#snippet stage(player)}<ProbeStage now={player.state} />{/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof bloom>)}
  <Lazy load={() => import('./FilterDetails.svelte')} props={{ player }} />
{/snippet}

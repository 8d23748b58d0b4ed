<script lang="ts">
// The skip list figure, which shows how node heights affect the comparisons in a search.
import Figure from '../../../player/Figure.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import NodeBytes from './NodeBytes.svelte';
import SkipListStage from './SkipListStage.svelte';
import { skipList } from './scenario.ts';
</script>

{#snippet bytes(player: PlayerOf<typeof skipList>)}
  <NodeBytes {player} />
{/snippet}

<Figure
  scenario={skipList}
  question="How many comparisons does it take to find a key?"
  stageLabel="Towers"
  stageHeight="26rem"
  lenses={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <SkipListStage {player} />
  {/snippet}
</Figure>

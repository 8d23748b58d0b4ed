<script lang="ts">
// The figure of the acknowledged-writes exercises, which shows the acknowledgment that each write
// received and whether the write survives a power cut.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import PromiseStage from './PromiseStage.svelte';
import { promise } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof promise>;
  id: string;
  question: string;
}
let { player, id, question }: Props = $props();
</script>

<Figure scenario={promise} {player} {id} {question} stageLabel="Orders" stageHeight="19rem">
  {#snippet stage(player)}
    <PromiseStage state={player.state} entry={player.entry} />
  {/snippet}
</Figure>

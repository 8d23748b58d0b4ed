<script lang="ts">
// The acknowledged-writes figure, which shows the acknowledgment that each write received and
// whether the write survives a power cut.
import Figure from '../../../player/Figure.svelte';
import { Player, type PlayerOf } from '../../../player/player.svelte.ts';
import PromiseStage from './PromiseStage.svelte';
import { promise } from './scenario.ts';

interface Props {
  /** An exercise passes its own player, along with a distinct `id`. */
  player?: PlayerOf<typeof promise>;
  id?: string;
  question?: string;
}
let {
  player = new Player(promise),
  id = promise.id,
  question = 'Which orders were acknowledged, and which survive?',
}: Props = $props();
</script>

<Figure scenario={promise} {player} {id} {question} stageLabel="Promises" stageHeight="19rem">
  {#snippet stage(player)}
    <PromiseStage state={player.state} entry={player.entry} />
  {/snippet}
</Figure>

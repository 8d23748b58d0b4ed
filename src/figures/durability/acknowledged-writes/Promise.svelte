<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import { Player, type PlayerOf } from '../../../player/player.svelte.ts';
import PromiseStage from './PromiseStage.svelte';
import { promise } from './scenario.ts';

interface Props {
  /** An exercise brings its own, and an id beside it. */
  player?: PlayerOf<typeof promise>;
  id?: string;
  question?: string;
}
let {
  player = new Player(promise),
  id = promise.id,
  question = 'Which orders was the client told about, and which survive?',
}: Props = $props();
</script>

<Figure scenario={promise} {player} {id} {question} stageLabel="Promises" stageHeight="19rem">
  {#snippet stage(player)}
    <PromiseStage state={player.state} entry={player.entry} />
  {/snippet}
</Figure>

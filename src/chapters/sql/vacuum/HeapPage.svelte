<script lang="ts">
// Figure: the versions of an updated row in a PostgreSQL heap page, and the growth of the file.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import HeapView from './HeapView.svelte';
import { openingFigure } from './opening-figure.ts';
import { BLOATED, heapPage } from './scenario.ts';
import { during } from './scene.ts';

const player = new Player(heapPage);
$effect(() => {
  if (!player.isFollowing) openingFigure.statements = player.state.statements;
});
</script>

<Figure {player} question="What does an update leave behind?" storyPresses={7} hasCode={false}>
  {#snippet stage({ state: { heap }, leg })}
    {const scene = $derived(leg ? during(leg.before.heap, heap, leg.progress) : { heap })}
    <HeapView {...scene} room={BLOATED.pages} />
  {/snippet}
</Figure>

<script lang="ts" module>
// Figure: an entry on a majority is lost, as in Figure 8 of the Raft paper.
import { prepare } from '../../../kit/play/history.ts';
import { A_STAYS, figureEight } from './scenario.ts';

await prepare(figureEight);
</script>

<script lang="ts">
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';

/** Stage (e) replaces stage (d), so its button returns to the end of (c). */
function buttonsOf(_: unknown, player: PlayerOf<typeof figureEight>) {
  return [
    { label: 'Return to (c), and keep A up', action: () => player.actInstead(A_STAYS) },
    ...player.buttons.filter(({ action }) => action.do === 'run'),
  ];
}
</script>

<ClusterFigure
  scenario={figureEight}
  stage="logs"
  openingButtons={buttonsOf}
  question="Three of five servers have the entry. Is it safe?"
/>

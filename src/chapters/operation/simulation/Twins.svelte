<script lang="ts" module>
// Figure: two simulation runs of the same seed, one above the other.
import { prepare } from '../../../kit/play/history.ts';
import { twins } from './scenario.ts';

await prepare(twins);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import TwinsLanes from './TwinsLanes.svelte';
import { divergentClocks } from './twin-run.ts';

function buttons(player: PlayerOf<typeof twins>) {
  const runWithClock = () =>
    player.actInstead([{ do: 'run', number: 1, clocks: divergentClocks(twins.seed, Date.now()) }]);
  return [
    { label: 'Let C use Date.now()', action: runWithClock },
    { label: 'Use only the seed', action: () => player.actInstead(twins.script) },
  ];
}
</script>

<Figure
  scenario={twins}
  question="Does the same seed give the same run?"
  stageHeight="23rem"
  actions={buttons}
>
  {#snippet stage(player)}
    <TwinsLanes {player} />
  {/snippet}
</Figure>

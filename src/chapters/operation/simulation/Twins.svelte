<script lang="ts" module>
// Figure: two simulation runs of the same seed, side by side.
import { prepare } from '../../../kit/play/history.ts';
import { twins } from './twins-scenario.ts';

await prepare(twins);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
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
  stageLabel="Two runs"
  stageHeight="23rem"
  tabs={[{ id: 'compare', label: 'Side by side', body: compare }]}
  actions={buttons}
  source={false}
>
  {#snippet stage(player)}
    <TwinsLanes {player} />
  {/snippet}
</Figure>

{#snippet compare(player: PlayerOf<typeof twins>)}
  <Lazy load={() => import('./TwinsEvents.svelte')} props={{ state: player.state }} />
{/snippet}

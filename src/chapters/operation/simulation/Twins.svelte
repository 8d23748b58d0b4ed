<script lang="ts" module>
// Figure: two simulation runs of the same seed, side by side.
import { prepare } from '../../../kit/play/history.ts';
import { twins } from './twins.ts';

await prepare(twins);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import TwinsControls from './TwinsControls.svelte';
import TwinsLanes from './TwinsLanes.svelte';
</script>

<Figure
  scenario={twins}
  question="Does the same seed give the same run?"
  stageLabel="Two runs"
  stageHeight="25rem"
  tabs={[{ id: 'compare', label: 'Side by side', body: compare }]}
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <TwinsControls {player} />
    <TwinsLanes {player} />
  {/snippet}
</Figure>

{#snippet compare(player: PlayerOf<typeof twins>)}
  <TwinsControls {player} />
  <Lazy load={() => import('./TwinsEvents.svelte')} props={{ state: player.state }} />
{/snippet}

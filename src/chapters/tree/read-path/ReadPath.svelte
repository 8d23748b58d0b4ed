<script lang="ts" module>
// The read path figure, which shows the memtables, filters and blocks that a get checks.
import { prepare } from '../../../kit/play/history.ts';
import { readPath } from './scenario.ts';

await prepare(readPath);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Levels from './Levels.svelte';
</script>

<Figure
  scenario={readPath}
  question="How many tables does a get read?"
  stageLabel="Levels"
  stageHeight="24rem"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
  actions={({ buttons }, tab) => (tab === 'stage' ? buttons.slice(0, 3) : buttons)}
>
  {#snippet stage(player)}
    <Levels now={player.state} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof readPath>)}
  <Lazy load={() => import('./ReadPathStage.svelte')} props={{ player }} />
{/snippet}

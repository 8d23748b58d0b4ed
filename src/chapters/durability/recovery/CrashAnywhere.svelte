<script lang="ts" module>
// The crash figure, which shows what recovery would find after a power cut at any event of a run.
import { prepare } from '../../../kit/play/history.ts';
import { crashAnywhere } from './scenario.ts';

await prepare(crashAnywhere);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import CrashStage from './CrashStage.svelte';
import PrefixStage from './PrefixStage.svelte';
</script>

<Figure
  scenario={crashAnywhere}
  question="If the power fails now, which writes survive?"
  stageLabel="Writes"
  stageHeight="25rem"
  actions="none"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
>
  {#snippet stage(player)}
    <PrefixStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof crashAnywhere>)}
  <CrashStage {player} />
  <Actions {player} />
{/snippet}

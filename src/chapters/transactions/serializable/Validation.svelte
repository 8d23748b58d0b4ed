<script lang="ts">
// Figure: validating a transaction's read set against concurrent commits.
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import CalendarStage from './CalendarStage.svelte';
import type { ValidationPlayer } from './replan.ts';
import { validation } from './scenario.ts';
</script>

<Figure
  scenario={validation}
  question="Can Ann still book the room?"
  stageLabel="Room"
  stageHeight="25rem"
  actions="none"
  tabs={[{ id: 'timeline', label: 'Timeline', body: timeline }]}
>
  {#snippet stage(player)}
    <CalendarStage {player} />
  {/snippet}
</Figure>

{#snippet timeline(player: ValidationPlayer)}
  <Lazy load={() => import('./ValidationStage.svelte')} props={{ player }} />
{/snippet}

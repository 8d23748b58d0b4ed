<script lang="ts">
// Figure: an editable client history, checked for linearizability.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import Details from '../../../kit/worlds/raft/Details.svelte';
import OneCopy from './OneCopy.svelte';
import { bench } from './scenario.ts';
</script>

<Figure
  scenario={bench}
  question="Could a single copy have returned these results?"
  stageLabel="History"
  stageHeight="23rem"
  tabs={[{ id: 'edit', label: 'Edit', body: editor }]}
  actions="none"
  source={false}
>
  {#snippet stage(player)}<OneCopy {player} />{/snippet}
</Figure>

{#snippet editor(player: PlayerOf<typeof bench>)}
  <Details {player}><Lazy load={() => import('./BenchStage.svelte')} props={{ player }} /></Details>
{/snippet}

<script lang="ts">
// Figure: an editable client history, checked for linearizability.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import SingleCopy from './SingleCopy.svelte';
import { editor } from './scenario.ts';
</script>

<Figure
  scenario={editor}
  question="Could a single copy have returned these results?"
  storyPresses={2}
  stageLabel="History"
  stageHeight="19.5rem"
  tabs={[{ id: 'edit', label: 'Edit', body: editTab }]}
  actions={({ buttons }, tab) => (tab === 'stage' ? buttons : [])}
>
  {#snippet stage(player)}<SingleCopy {player} />{/snippet}
</Figure>

{#snippet editTab(player: PlayerOf<typeof editor>)}
  <Lazy load={() => import('./Editor.svelte')} props={{ player }} />
{/snippet}

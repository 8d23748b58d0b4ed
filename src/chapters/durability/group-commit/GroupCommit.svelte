<script lang="ts">
// The chapter's opening figure, which shows writes sharing syncs. The second tab has every setting.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import FunnelStage from './FunnelStage.svelte';
import GroupStage from './GroupStage.svelte';
import { groupCommit } from './scenario.ts';
</script>

<Figure
  scenario={groupCommit}
  question="How many writes can share one sync?"
  stageLabel="Groups"
  stageHeight="22rem"
  actions="none"
  tabs={[{ id: 'timeline', label: 'Timeline', body: timeline }]}
>
  {#snippet stage(player)}
    <FunnelStage {player} />
  {/snippet}
</Figure>

{#snippet timeline(player: PlayerOf<typeof groupCommit>)}
  <GroupStage {player} />
  <Actions {player} />
{/snippet}

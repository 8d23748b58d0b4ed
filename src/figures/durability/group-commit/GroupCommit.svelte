<script lang="ts">
// The group commit figure, which shows how long each client waits when writes share syncs.
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import GroupStage from './GroupStage.svelte';
import { groupCommit } from './scenario.ts';

interface Props extends FigureOverrides<PlayerOf<typeof groupCommit>> {
  fixedLoad?: boolean;
}
let {
  fixedLoad = false,
  question = 'How long does each client wait for its sync?',
  ...brought
}: Props = $props();
</script>

<Figure
  scenario={groupCommit}
  {question}
  {...brought}
  stageLabel="Lanes"
  stageHeight="33rem"
  actions={fixedLoad ? 'none' : 'row'}
>
  {#snippet stage(player)}
    <GroupStage {player} {fixedLoad} />
  {/snippet}
</Figure>

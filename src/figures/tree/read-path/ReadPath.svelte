<script lang="ts" module>
// The read path figure, which shows the memtables, filters and blocks that a get checks.
import { prepare } from '../../../player/history.ts';
import { readPath } from './scenario.ts';

await prepare(readPath);
</script>

<script lang="ts">
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import Lazy from '../../../player/Lazy.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import ReadPathStage from './ReadPathStage.svelte';

interface Props extends FigureOverrides<PlayerOf<typeof readPath>> {
  open?: boolean;
}
let {
  open = true,
  question = 'How many of these ten tables does a get read?',
  ...brought
}: Props = $props();
</script>

<Figure
  scenario={readPath}
  {question}
  {...brought}
  stageLabel="Levels"
  stageHeight="28rem"
  lenses={open ? [{ id: 'cache', label: 'Cache', body: cache }] : []}
  actions={open ? 'row' : 'none'}
>
  {#snippet stage(player)}
    <ReadPathStage {player} {open} />
  {/snippet}
</Figure>

{#snippet cache(player: PlayerOf<typeof readPath>)}
  <Lazy load={() => import('./CacheStage.svelte')} props={{ player }} />
{/snippet}

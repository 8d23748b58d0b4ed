<script lang="ts" module>
// Figure: the lifecycle of one put in the distributed database.
import { prepare } from '../../../player/history.ts';
import { onePut } from './scenario.ts';

await prepare(onePut);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import type { PieceLink } from './keyed-link.ts';
import PutStage from './PutStage.svelte';
import type { PieceId } from './pieces.ts';

let { links, insertUs }: { links: Readonly<Record<PieceId, PieceLink>>; insertUs: number } =
  $props();
</script>

<Figure
  scenario={onePut}
  question="When is a put acknowledged, and what happens afterward?"
  stageLabel="Time"
  stageHeight="29rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <PutStage {player} {links} {insertUs} />
  {/snippet}
</Figure>

<script lang="ts" module>
// Figure: the lifecycle of one put in the distributed database.
import { prepare } from '../../../kit/play/history.ts';
import { onePut } from './scenario.ts';

await prepare(onePut);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import CopyMap from './CopyMap.svelte';
import KeyForm from './KeyForm.svelte';
import type { PieceLink } from './keyed-link.ts';
import type { PieceId } from './pieces.ts';

let { links, insertUs }: { links: Readonly<Record<PieceId, PieceLink>>; insertUs: number } =
  $props();
</script>

<Figure
  scenario={onePut}
  question="When is a put acknowledged, and what happens afterward?"
  stageLabel="Copies"
  stageHeight="26rem"
  tabs={[{ id: 'steps', label: 'Ten steps', body: steps }]}
  source={false}
>
  {#snippet stage(player)}
    <CopyMap state={player.state} />
  {/snippet}
  {#snippet controls(player)}<KeyForm {player} />{/snippet}
</Figure>

{#snippet steps(player: PlayerOf<typeof onePut>)}
  <Lazy load={() => import('./PutSteps.svelte')} props={{ player, links, insertUs }} />
{/snippet}

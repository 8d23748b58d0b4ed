<script lang="ts">
// The skip list figure, which shows how node heights affect the comparisons in a search.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import SearchStage from './SearchStage.svelte';
import { skipList } from './scenario.ts';
</script>

{#snippet insert(player: PlayerOf<typeof skipList>)}
  <Lazy load={() => import('./InsertStage.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes(player: PlayerOf<typeof skipList>)}
  <Lazy load={() => import('./NodeBytes.svelte')} props={{ player }} />
{/snippet}

<Figure
  scenario={skipList}
  question="How do shortcuts speed up search?"
  stageLabel="Search"
  stageHeight="26rem"
  tabs={[
    { id: 'insert', label: 'Insert', body: insert },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <SearchStage {player} />
  {/snippet}
</Figure>

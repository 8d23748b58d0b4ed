<script lang="ts">
// The manifest figure, which shows how superblocks and manifest edits determine the files that make
// up the database.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import ChainStage from './ChainStage.svelte';
import { manifest } from './scenario.ts';
</script>

<Figure
  scenario={manifest}
  question="Which of these files make up the database?"
  stageLabel="Files"
  stageHeight="22rem"
  actions="none"
  tabs={[
    { id: 'details', label: 'Details', body: details },
    { id: 'bytes', label: 'Bytes', body: bytes },
  ]}
>
  {#snippet stage(player)}
    <ChainStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof manifest>)}
  <Lazy load={() => import('./ManifestDetails.svelte')} props={{ player }} />
{/snippet}

{#snippet bytes(player: PlayerOf<typeof manifest>)}
  <Lazy load={() => import('./ManifestBytes.svelte')} props={{ player }} />
{/snippet}

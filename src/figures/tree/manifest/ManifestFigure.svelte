<script lang="ts">
// The manifest figure, which shows how superblocks and manifest edits determine the files that make
// up the database.
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import Lazy from '../../../player/Lazy.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import ManifestStage from './ManifestStage.svelte';
import { manifest } from './scenario.ts';

type Props = FigureOverrides<PlayerOf<typeof manifest>>;
let { question = 'Which of these files make up the database?', ...brought }: Props = $props();
</script>

<Figure
  scenario={manifest}
  {question}
  {...brought}
  stageLabel="Versions"
  stageHeight="29rem"
  lenses={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
>
  {#snippet stage(player)}
    <ManifestStage {player} />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof manifest>)}
  <Lazy load={() => import('./ManifestBytes.svelte')} props={{ player }} />
{/snippet}

<script lang="ts">
// A figure that steps through the engine's `readVarint` next to a port in another language.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import DecodeStage from './DecodeStage.svelte';
import { readingVarint } from './scenario.ts';
import TwinStage from './TwinStage.svelte';

let language = $state('Python');
</script>

<Figure
  scenario={readingVarint}
  question="How does the same code look in your language?"
  stageLabel="Step by step"
  stageHeight="17rem"
  source={false}
  actions="none"
  tabs={[{ id: 'function', label: 'Whole function', body: whole }]}
>
  {#snippet stage(player)}
    <DecodeStage {player} bind:language />
  {/snippet}
</Figure>

{#snippet whole(player: PlayerOf<typeof readingVarint>)}
  <TwinStage state={player.state} bind:language />
  <Actions {player} />
{/snippet}

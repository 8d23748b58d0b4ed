<script lang="ts">
// The Bloom filter figure, which shows the bits that each key sets and each lookup tests.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import BitsPerKey from './BitsPerKey.svelte';
import ProbeStage from './ProbeStage.svelte';
import { bloom, KEY_CHARACTERS_MAX } from './scenario.ts';
</script>

{#snippet stage(player: PlayerOf<typeof bloom>)}<ProbeStage now={player.state} />{/snippet}

<Figure
  scenario={bloom}
  question="Is this key in the table?"
  storyPresses={3}
  stageLabel="Bits"
  stageHeight="21rem"
  {stage}
  tabs={[{ id: 'details', label: 'Your keys', body: stage }]}
  actions={({ buttons }, tab) => (tab === 'stage' ? buttons : [])}
>
  {#snippet controls(player, tab)}
    {#if tab === 'details'}
      <KeyForm
        verb="Query"
        maxlength={KEY_CHARACTERS_MAX}
        placeholder="order 3"
        onkey={(key) => player.act({ do: 'ask', key })}
      />
      <BitsPerKey {player} />
    {/if}
  {/snippet}
</Figure>

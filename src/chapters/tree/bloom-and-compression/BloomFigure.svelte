<script lang="ts">
// The Bloom filter figure, which shows the bits that each key sets and each lookup tests.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import KeyActions from '../../../kit/ui/KeyActions.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import BitsPerKey from './BitsPerKey.svelte';
import ProbeStage from './ProbeStage.svelte';
import { ASK_MANY, bloom, FIND, KEY_CHARACTERS_MAX } from './scenario.ts';
</script>

{#snippet stage(player: PlayerOf<typeof bloom>)}
  <ProbeStage {player} onkey={(key) => player.act({ do: 'ask', key })} />
{/snippet}

<Figure
  scenario={bloom}
  question="Is this key in the table?"
  storyPresses={3}
  stageLabel="Bits"
  stageHeight="21rem"
  {stage}
  tabs={[{ id: 'details', label: 'Size', body: stage }]}
  actions={({ buttons }, tab) => (tab === 'stage' ? buttons : [{ action: ASK_MANY }])}
>
  {#snippet controls(player, tab)}
    {const hasBegun = $derived(new Steady(player, () => !player.isAtPrompt))}
    {#if tab === 'stage'}
      <KeyActions
        {player}
        verbs={{
          Add: (key) => player.act({ do: 'add', key }),
          Query: (key) => player.act({ do: 'ask', key }),
        }}
        maxlength={KEY_CHARACTERS_MAX}
        key={player.isAtPrompt ? undefined : player.stateAfterBegun.shown?.key}
      />
      {#if hasBegun.value}
        {const label = $derived(bloom.label(FIND))}
        <button class="action" type="button" data-label={label} onclick={() => player.act(FIND)}>
          <Prose text={label} />
        </button>
      {/if}
    {:else}
      <BitsPerKey {player} />
    {/if}
  {/snippet}
</Figure>

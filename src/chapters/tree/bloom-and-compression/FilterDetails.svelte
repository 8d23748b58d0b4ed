<script lang="ts">
// A Bloom filter with its statistics, its parameters, and queries of any key.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import ProbeStage from './ProbeStage.svelte';
import { setCount } from './projection.ts';
import { type bloom, KEY_CHARACTERS_MAX } from './scenario.ts';
import { percentText } from './story.ts';
import { keyOf } from './world.ts';

interface Props {
  player: PlayerOf<typeof bloom>;
  hasFixedKeys?: boolean;
}
let { player, hasFixedKeys = false }: Props = $props();

const KEYS = [4, 15, 16, 32, 64, 256, 1000, 1024, 4096];
const BITS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16, 20];

const now = $derived(player.state);
const build = $derived(player.run.history.actions.find((action) => action.do === 'build'));
const ask = (key: string) => player.act({ do: 'ask', key });
</script>

<div class="ui-stack">
  <ProbeStage {now} />
  <Sums
    sums={{
      'bits set': `${setCount(now)} of ${now.bitCount}`,
      bytes: now.bits.length,
      'probes per key': now.probes,
      'false positive rate': percentText(now.falsePositives, now.missingAsked),
    }}
  />
  <div class="ui-row">
    {#if !hasFixedKeys}
      <SelectField
        label="Keys"
        options={KEYS}
        value={build?.keys ?? 0}
        onchoose={(keys) => rerunWith(player, 'build', { keys })}
      />
    {/if}
    <SelectField
      label="Bits per key"
      options={BITS}
      value={build?.bitsPerKey ?? 0}
      onchoose={(bitsPerKey) => rerunWith(player, 'build', { bitsPerKey })}
    />
    <KeyForm verb="Query" maxlength={KEY_CHARACTERS_MAX} placeholder={keyOf(3)} onkey={ask} />
    <button
      class="action"
      type="button"
      disabled={now.keys === 0}
      onclick={() => ask(keyOf((now.storedAsked % now.keys) + 1))}
    >
      Query a stored key
    </button>
  </div>
</div>

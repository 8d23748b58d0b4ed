<script lang="ts">
// The Details tab of the read path figure: the levels with a read's statistics, the cache's queues,
// and the store's options.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import CacheStage from './CacheStage.svelte';
import Levels from './Levels.svelte';
import { sumsOf } from './layout.ts';
import { KEY_CHARACTERS_MAX, type readPath } from './scenario.ts';

let { player }: { player: PlayerOf<typeof readPath> } = $props();

const CACHES = [0, 2, 4, 8, 16, 32];
const BITS = [1, 2, 4, 6, 10, 16];

const now = $derived(player.state);
</script>

<div class="ui-stack">
  <Levels {now} />
  <Sums sums={sumsOf(now)} />
  <CacheStage {now} />
  <div class="ui-row">
    <SelectField
      label="Cache, blocks"
      options={CACHES}
      value={now.setup.cacheBlocks}
      onchoose={(cacheBlocks) => rerunWith(player, 'open', { cacheBlocks })}
    />
    <SelectField
      label="Filter bits"
      options={BITS}
      value={now.setup.bitsPerKey}
      onchoose={(bitsPerKey) => rerunWith(player, 'open', { bitsPerKey })}
    />
    <KeyForm
      verb="Get"
      maxlength={KEY_CHARACTERS_MAX}
      placeholder="order 017"
      disabled={now.floors.tables.length === 0}
      onkey={(key) => player.act({ do: 'get', key })}
    />
  </div>
</div>

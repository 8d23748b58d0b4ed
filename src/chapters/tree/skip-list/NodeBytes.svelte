<script lang="ts">
// A hex view of one skip list node in memory. It defaults to the last node inserted or examined.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { spansOf } from './bytes.ts';
import type { skipList } from './scenario.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

/** The reader's choice, which lasts until the run changes. */
let picked: string | undefined = $derived(void player.run);

const now = $derived(player.state);
const looked = $derived(
  now.fresh?.isComplete
    ? now.fresh.key
    : (now.steps.findLast(({ to }) => now.nodes.some(({ key }) => key === to))?.to ??
        now.nodes[0]?.key),
);
const node = $derived(now.nodes.find(({ key }) => key === (picked ?? looked)));
</script>

{#if node}
  {const { offsetBytes, sizeBytes } = $derived(node)}
  <p class="ui-row">
    <SelectField
      label="Node"
      options={now.nodes.map(({ key }) => key)}
      value={node.key}
      onchoose={(key) => (picked = key)}
    />
    {sizeBytes} bytes; {4 * node.height} of them are links
  </p>
  <Lazy
    load={() => import('../../../kit/draw/HexGrid.svelte')}
    props={{
      bytes: now.memory.subarray(offsetBytes, offsetBytes + sizeBytes),
      label: `Words of node ${node.key}`,
      spans: spansOf(node, now.memory, offsetBytes),
      base: offsetBytes,
    }}
  />
{:else}
  <p>There is no node yet.</p>
{/if}

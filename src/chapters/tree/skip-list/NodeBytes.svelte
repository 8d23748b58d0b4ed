<script lang="ts">
// A hex view of one skip list node in memory. It defaults to the node that was examined last.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { spansOf } from './bytes.ts';
import type { skipList } from './scenario.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

const uid = $props.id();
let picked: string | undefined = $state();

const now = $derived(player.state);
const looked = $derived(
  now.steps.findLast(({ to }) => now.nodes.some(({ key }) => key === to))?.to ?? now.nodes[0]?.key,
);
const node = $derived(now.nodes.find(({ key }) => key === (picked ?? looked)));
</script>

{#if node}
  {@const { offsetBytes, sizeBytes } = node}
  <p>
    <label for="{uid}-node">Node</label>
    <select
      id="{uid}-node"
      value={node.key}
      onchange={({ currentTarget }) => (picked = currentTarget.value)}
    >
      {#each now.nodes as { key } (key)}<option value={key}>{key}</option>{/each}
    </select>
    <span>{sizeBytes} bytes; {4 * node.height} of them are links</span>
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

<style>
p {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-3);
  align-items: center;
  margin: 0 0 var(--space-3);
}

select {
  min-height: var(--target);
  padding: 0 var(--space-3);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  color: var(--ink);
}
</style>

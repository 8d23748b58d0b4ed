<script lang="ts">
// The stage on which the reader marks versions and submits the marks with a compaction.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { listed, type readers } from './readers.ts';
import VersionGrid from './VersionGrid.svelte';

let { player }: { player: PlayerOf<typeof readers> } = $props();

/** The number of writes in the script, and their keys. There are no other writes. */
const COLUMNS = 10;
const WRITTEN = ['crab', 'eel', 'ray'];

let chosen: readonly number[] = $state.raw([]);
const now = $derived(player.state);
const marked = $derived(
  chosen.filter((sequence) => sequence <= now.versions.length && !now.dropped.includes(sequence)),
);
const columnsShown = $derived(
  [...new Set(now.held)].map((at) => {
    const { length } = now.held.filter((version) => version === at);
    return { at, label: length === 1 ? '1 reader' : `${length} readers` };
  }),
);

function toggle(sequence: number): void {
  chosen = marked.includes(sequence)
    ? marked.filter((other) => other !== sequence)
    : [...marked, sequence].sort((a, b) => a - b);
}

function compact(): void {
  const action = { do: 'compact', marked } as const;
  chosen = [];
  player.act(action);
}
</script>

<VersionGrid
  versions={now.versions}
  keys={WRITTEN}
  columns={COLUMNS}
  {columnsShown}
  isSolid={() => false}
  dropped={now.dropped}
  {marked}
  onmark={toggle}
/>
<div class="compact">
  <p>
    {#if marked.length > 0}To be dropped: <code>{listed(marked)}</code>{:else}Nothing is marked.
      Select the versions that can be dropped.{/if}
  </p>
  <button class="action" type="button" disabled={now.versions.length < COLUMNS} onclick={compact}>
    Compact
  </button>
</div>

<style>
.compact {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-4);
  min-height: 3.5rem;
  margin-top: var(--space-3);
}

p {
  margin: 0;
}

.action {
  flex: none;
}
</style>

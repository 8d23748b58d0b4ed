<script lang="ts">
// The stage on which the reader marks versions and submits the marks with a compaction.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import type { readers } from './readers.ts';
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
    return { at, label: plural(length, 'reader') };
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
  dropped={now.dropped}
  {marked}
  onmark={toggle}
/>
<div class="figure-actions">
  <button class="action" type="button" disabled={now.versions.length < COLUMNS} onclick={compact}>
    Compact
  </button>
  <p class="ui-note">
    {marked.length > 0
      ? `To be dropped: ${listText(marked)}`
      : 'Select the versions that can be dropped.'}
  </p>
</div>

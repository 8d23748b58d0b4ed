<script lang="ts">
// A store below the edit of its source.

import type { AnyPlayer } from '../../kit/play/player.svelte.ts';
import StoreMap from '../../systems/store/draw/map/StoreMap.svelte';

interface Props {
  player: AnyPlayer;
  edit: { readonly file: string; readonly find: string; readonly replace: string };
}
let { player, edit }: Props = $props();

/** The replacement's later lines have the indentation of the file. */
const lines = $derived(edit.replace.replace(/^ {4}/gm, '').split('\n'));
</script>

<div class="edit ui-mono" role="group" aria-label="Edit of {edit.file}">
  <span class="ui-soft">{edit.file}</span>
  <del>- {edit.find}</del>
  {#each lines as line (line)}<ins>+ {line}</ins>{/each}
</div>
<div style:--store-height="calc(var(--map-height) - 5rem)"><StoreMap {player} levels={0} /></div>

<style>
.edit {
  display: grid;
  margin-bottom: var(--space-1);
  background: var(--band);
  font-size: clamp(var(--text-min), 2cqw, var(--text-label));
  line-height: 1.2;
}

.edit > * {
  padding-inline: 6ch var(--space-1);
  text-indent: -5ch;
  white-space: pre-wrap;
}

/* A new store syncs its manifest at the first put, which would look like the write's own bytes. */
.edit + div :global([data-medium='disk'] > p > .ui-note) {
  display: none;
}

del {
  background: var(--c-corrupt-wash);
  color: var(--wrong);
}

ins {
  text-decoration: none;
  color: var(--right);
}
</style>

<script lang="ts">
// The files whose bytes contain a key. Each is a button that opens the file at those bytes.
import { Fold, type Recorded } from '../../../../kit/engine.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import { type FileState, NO_FILES, projectFiles } from '../../../disk/projection.ts';
import { findKey } from '../../lsm/find-key.ts';
import type { LsmScenario } from '../../lsm/scenario.ts';
import { newestSequences } from '../../lsm/state.ts';
import { shortKey } from '../../lsm/words.ts';
import { type Selection, selectFile, titleOf } from './selection.ts';

interface Props {
  player: PlayerOf<LsmScenario>;
  key: string;
  onopen: (event: MouseEvent, selection: Selection) => void;
}
let { player, key, onopen }: Props = $props();

const fold = $derived(new Fold(NO_FILES, projectFiles, player.entries as readonly Recorded[]));
const files = $derived(fold.at(player.cursor).files.filter(({ named }) => named !== 'deleted'));
const own = $derived(files.filter((file) => findKey(file, key)?.kind === 'key'));
const others = $derived(files.filter((file) => findKey(file, key)?.kind === 'other'));
const name = $derived(shortKey(key, newestSequences(player.state).keys()));
const isSynced = (file: FileState) =>
  file.named === 'durable' && findKey(file, key)!.offset < file.durableBytes;
</script>

{#snippet buttons(found: readonly FileState[])}
  {#each found as file (file.name)}
    {const selection = $derived(selectFile(player.state, file.name, key))}
    <button class="ui-pressable" type="button" onclick={(event) => onopen(event, selection)}>
      {titleOf(selection)}{isSynced(file) ? '' : ' (not synced)'}
    </button>
  {/each}
{/snippet}

<div role="group" aria-label="Files that contain the key" data-part="search">
  {#if key === ''}
    Type a key to search the files for its bytes.
  {:else}
    <span>
      {own.length > 0 ? 'Files that contain' : 'No file contains the key'}
      <b dir="auto" translate="no">{name}</b>{own.length > 0 ? ':' : '.'}
    </span>
    {@render buttons(own)}
    {#if others.length > 0}<span>Same bytes in other data:</span>{/if}
    {@render buttons(others)}
  {/if}
</div>

<style>
div {
  display: flex;
  gap: 0.4rem;
  align-items: center;
  height: 1.5rem;
  margin-top: calc(var(--gutter) / 2);
  padding-inline: 2px;
  overflow: auto hidden;
  font-size: var(--text-label);
  white-space: nowrap;
}

div::-webkit-scrollbar,
div::-webkit-scrollbar-thumb {
  height: 5px;
  background: color-mix(in srgb, var(--ink) 25%, transparent);
}

button {
  flex: none;
  height: 100%;
  padding-inline: 6px;
  background: var(--band);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
}

div button:is(:hover, :focus-visible) {
  border-color: var(--ink);
  outline-offset: -2px;
}
</style>

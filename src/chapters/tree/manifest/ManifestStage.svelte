<script lang="ts">
// The detailed view of the manifest. Its rows follow the chain of references: superblocks, manifest
// edits, the resulting version and the files. Selecting an edit shows the version after that edit.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { tablesText } from '../../../kit/worlds/store/caption.ts';
import { tableFile, tableNumber } from '../../../kit/worlds/store/tables.ts';
import { treeOf, versionAfter } from './files.ts';
import type { manifest as scenario } from './scenario.ts';
import { type ManifestView, viewOf } from './view.ts';
import { placeOfKey } from './world.ts';

let { player }: { player: PlayerOf<typeof scenario> } = $props();

/** The selected edit. If it is undefined, the current manifest's last edit is shown. */
let picked: { readonly manifest: string; readonly index: number } | undefined = $state.raw();
let lists: Record<string, HTMLElement> = $state({});

const view = $derived(viewOf(player.state));
const chosen = $derived.by(() => {
  const shown = view.manifests.find(({ name }) => name === picked?.manifest);
  if (shown && picked && picked.index < shown.edits.length)
    return { manifest: shown, index: picked.index };
  const { current } = view;
  return current && { manifest: current, index: current.edits.length - 1 };
});
const isLast = $derived(
  chosen?.manifest.counts === true && chosen.index === chosen.manifest.edits.length - 1,
);
const version = $derived(versionAfter(chosen?.manifest.edits ?? [], (chosen?.index ?? 0) + 1));
const tree = $derived(treeOf(version, isLast || !chosen ? player.state.tree.waiting : []));
const deleted = $derived(
  version.tables
    .map(({ number }) => number)
    .filter(
      (number) =>
        !view.files.some((one) => one.name === tableFile(number) && one.concept !== 'lost'),
    ),
);

function pick({ name, counts, edits }: ManifestView, index: number): void {
  picked = counts && index === edits.length - 1 ? undefined : { manifest: name, index };
}
const isCurrent = (name: string) => (player.state.current.includes(name) ? '' : undefined);
</script>

<div class="ui-stack">
  <ul class="ui-cells" aria-label="Superblocks">
    {#each view.slots as { slot, concept, text, counts } (slot)}
      <li
        class="shape ui-cell"
        data-concept={concept}
        data-current={isCurrent(`superblock-${slot}`)}
      >
        <b>superblock {slot}{counts ? ', current' : ''}</b>
        <span>{text}</span>
      </li>
    {/each}
  </ul>
  <div class="manifests ui-stack">
    {#each view.manifests as manifest (manifest.name)}
      {@const selected = chosen?.manifest === manifest ? chosen.index : undefined}
      <Log name="Manifest {manifest.number}{manifest.counts ? '' : ', unused'}" part="manifest">
        <div
          class="ui-cells"
          role="group"
          aria-label="Edits of {manifest.name}"
          bind:this={lists[manifest.name]}
        >
          {#each manifest.shown as { index, concept, label, title } (index)}
            <button
              type="button"
              class="shape ui-cell"
              data-concept={concept}
              data-part={manifest.counts ? `edit-${index}` : undefined}
              aria-pressed={index === selected}
              tabindex={index === (selected ?? 0) ? 0 : -1}
              title="{title}, {concept}"
              onclick={() => pick(manifest, index)}
              onfocus={() => pick(manifest, index)}
              onkeydown={(event) => rove(event, lists[manifest.name], 'row')}
            >
              {label}
            </button>
          {:else}
            <p class="ui-note">no complete edits</p>
          {/each}
        </div>
      </Log>
    {:else}
      <p class="ui-note">There is no manifest.</p>
    {/each}
  </div>
  <p class="ui-note" role="note">
    {#if chosen}The version after edit {chosen.index + 1} of {chosen.manifest.edits.length}.{/if}
    {#if deleted.length > 0}
      The store has deleted {tablesText(deleted)}, because no reader needs the version anymore.
    {/if}
  </p>
  <LevelTree state={tree} place={placeOfKey} deepest={1} level0Rows={3} slim />
  <Medium kind="disk" note={player.state.phase === 'off' ? 'no power' : undefined}>
    <ul class="files ui-columns" aria-label="Files">
      {#each view.files as { name, concept, need, isNeeded } (name)}
        <li
          class="shape ui-cell"
          data-concept={isNeeded ? concept : 'aborted'}
          data-current={isCurrent(name)}
          data-file={name}
          data-part={tableNumber(name) && `table-${tableNumber(name)}`}
        >
          <b>{name}</b>
          <span>{need}</span>
        </li>
      {/each}
    </ul>
  </Medium>
</div>

<style>
.manifests {
  min-height: 5.5rem;
}

button {
  font-size: var(--text-label);
  cursor: pointer;
}

[aria-pressed='true'] {
  outline: 2.5px solid var(--ink);
}

@media (pointer: coarse) {
  button {
    min-width: var(--target);
    min-height: var(--target);
  }
}

.files {
  --column: 9rem;
  --gap: var(--space-2);
  min-height: 7.5rem;
}
</style>

<script lang="ts">
// The detailed view of the manifest. Its rows follow the chain of references: superblocks, manifest
// edits, the resulting version and the files. Selecting an edit shows the version after that edit.
import LevelTree from '../../../kit/draw/LevelTree.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import type { Player } from '../../../kit/play/player.svelte.ts';
import { NO_LEVELS } from '../../../kit/worlds/projections/levels.ts';
import { treeOf, versionAfter } from './files.ts';
import type { ManifestState } from './projection.ts';
import { viewOf } from './view.ts';
import {
  type ManifestAction,
  type ManifestEvent,
  type ManifestWorld,
  placeOfKey,
} from './world.ts';

interface Props {
  player: Player<ManifestWorld, ManifestAction, ManifestState, ManifestEvent>;
}
let { player }: Props = $props();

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
const version = $derived(chosen && versionAfter(chosen.manifest.edits, chosen.index + 1));
const tree = $derived.by(() => {
  if (!version) return { ...NO_LEVELS, waiting: player.state.waiting };
  return treeOf(version, isLast ? player.state.waiting : []);
});
const there = $derived(
  new Set(view.files.map(({ name, need }) => (need.startsWith('deleted') ? '' : name))),
);
const gone = $derived(
  (version?.tables ?? [])
    .map(({ number }) => number)
    .filter((number) => !there.has(`${String(number).padStart(6, '0')}.sst`)),
);
const currentTables = $derived(
  player.state.current
    .filter((name) => name.endsWith('.sst'))
    .map((name) => Number(name.slice(0, 6))),
);

function pick(manifest: string, index: number, count: number): void {
  picked = index === count - 1 ? undefined : { manifest, index };
}
const isCurrent = (name: string) => (player.state.current.includes(name) ? '' : undefined);
</script>

<div class="stage" data-power={player.state.phase === 'off' ? 'off' : 'on'}>
  <div class="row" role="group" aria-label="Superblocks">
    <p class="title">superblocks</p>
    <ul class="chips">
      {#each view.slots as slot (slot.slot)}
        <li
          class="shape chip"
          data-concept={slot.concept}
          data-current={isCurrent(`superblock-${slot.slot}`)}
          data-slot={slot.slot}
        >
          <b>{slot.slot}</b>
          <span>{slot.said}</span>{#if slot.counts}<span class="flag">current</span>{/if}
        </li>
      {/each}
    </ul>
  </div>
  <div class="row" role="group" aria-label="Manifests">
    <p class="title">edits</p>
    <div class="manifests">
      {#each view.manifests as manifest (manifest.name)}
        <div class="manifest" data-counts={manifest.counts ? '' : undefined}>
          <p class="name">
            {manifest.name}{#if manifest.counts}<span class="flag">current</span>{/if}
          </p>
          <div
            class="chips"
            role="group"
            aria-label="Edits of {manifest.name}"
            bind:this={lists[manifest.name]}
          >
            {#each manifest.shown as edit (edit.index)}
              {@const isChosen =
                chosen?.manifest.name === manifest.name && chosen.index === edit.index}
              <button
                type="button"
                class="shape chip edit"
                data-concept={edit.concept}
                data-after={chosen?.manifest.name === manifest.name && edit.index > chosen.index
                  ? ''
                  : undefined}
                aria-pressed={isChosen}
                tabindex={isChosen || (chosen?.manifest.name !== manifest.name && edit.index === 0)
                  ? 0
                  : -1}
                title="{edit.title}, {edit.concept}"
                onclick={() =>
                  pick(manifest.name, edit.index, manifest.counts ? manifest.edits.length : -1)}
                onfocus={() =>
                  pick(manifest.name, edit.index, manifest.counts ? manifest.edits.length : -1)}
                onkeydown={(event) => rove(event, lists[manifest.name], 'row')}
              >
                {edit.label}
              </button>
            {:else}
              <p class="none">no complete edits</p>
            {/each}
          </div>
        </div>
      {:else}
        <p class="none">There is no manifest.</p>
      {/each}
    </div>
  </div>
  <div class="row" role="group" aria-label="Version">
    <p class="title">
      version<span>
        {chosen ? `after edit ${chosen.index + 1} of ${chosen.manifest.edits.length}` : 'none'}
      </span>
    </p>
    <div>
      <LevelTree
        state={tree}
        place={placeOfKey}
        deepest={1}
        level0Rows={3}
        current={currentTables}
        slim
      />
      <p class="gone" role="note">
        {#if gone.length > 0}This version’s {gone.length === 1 ? 'table' : 'tables'}
          {gone.join(', ')}
          {gone.length === 1 ? 'is' : 'are'} deleted, because no reader needs the version anymore.
        {:else if !isLast && chosen}All of this version’s tables still exist.
        {/if}
      </p>
    </div>
  </div>
  <div class="row" role="group" aria-label="Files">
    <p class="title">files</p>
    <ul class="files">
      {#each view.files as file (file.name)}
        <li
          class="shape file"
          data-concept={file.concept}
          data-needed={file.isNeeded ? '' : undefined}
          data-current={isCurrent(file.name)}
          data-file={file.name}
        >
          <span class="path">{file.name}</span>
          <span class="need">{file.need}</span>
        </li>
      {:else}
        <li class="none">The disk is empty.</li>
      {/each}
    </ul>
  </div>
</div>

<style>
.stage {
  display: grid;
  gap: var(--space-3);
  align-content: start;
}

.row {
  display: grid;
  grid-template-columns: 6.5rem minmax(0, 1fr);
  gap: var(--space-2);
  align-items: start;
}

.title {
  margin: 0;
  padding-block-start: 0.35rem;
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.3;
}

.title span {
  display: block;
  font-weight: 400;
  color: var(--ink-soft);
}

ul {
  margin: 0;
  padding: 0;
  list-style: none;
}

.chips {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

.chip {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: 1.9rem;
  margin: 0;
  padding: 0 var(--space-3);
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.edit {
  cursor: pointer;
}

.edit[data-after] {
  opacity: 0.55;
}

.edit[aria-pressed='true'] {
  outline: 2.5px solid var(--accent);
  outline-offset: 1px;
}

@media (pointer: coarse) {
  .edit {
    min-height: var(--target);
    min-width: var(--target);
  }
}

.flag {
  padding: 0 0.4em;
  background: var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-min);
  font-weight: 600;
  color: var(--on-solid);
}

.manifests {
  display: grid;
  gap: var(--space-2);
  min-height: 3.9rem;
}

.name {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  margin: 0 0 var(--space-1);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.none,
.gone {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.gone {
  min-height: 1.5em;
  padding-block-start: var(--space-1);
}

.files {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(10.5rem, 1fr));
  gap: var(--space-2);
  align-content: start;
  min-height: 8.6rem;
}

.file {
  display: grid;
  justify-items: start;
  padding: 0.15rem var(--space-2);
  line-height: 1.3;
}

/* No strike-through: the label already says that the file is deleted, and space is tight. */
.file[data-concept='lost'] {
  background: var(--surface);
}

.file[data-concept='lost'] .path {
  text-decoration: line-through;
}

.path {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
}

.need {
  font-size: var(--text-min);
}

/* Unneeded files are hatched instead of filled. */
.file:not([data-needed]) {
  background-color: var(--surface);
  background-image: repeating-linear-gradient(-45deg, transparent 0 7px, var(--wash) 7px 10px);
  color: var(--ink);
}

@container figure (width < 40rem) {
  .row {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }

  .title {
    padding: 0;
  }

  .title span {
    display: inline;
    margin-inline-start: var(--space-2);
  }

  .files {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>

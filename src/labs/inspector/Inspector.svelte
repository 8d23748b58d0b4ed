<script lang="ts">
// The file inspector. Files can be dropped, chosen, taken from the storage lab, or read from this
// browser's databases. Nothing is uploaded.

import { FILE_BYTES_MAX } from '../../kit/draw/file-view.ts';
import { browseOpfs, type KeptFile } from '../../kit/engine.ts';
import { grouped } from '../../kit/ui/format.ts';
import Lazy from '../../kit/ui/Lazy.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import type { LabFile } from './lab-files.ts';

let own: readonly LabFile[] = $state.raw([]);
let kept: readonly KeptFile[] | undefined = $state.raw();
let shown: { readonly name: string; readonly bytes: Uint8Array } | undefined = $state.raw();
let status = $state('');
let over = $state(false);
let picker: HTMLInputElement;

async function listLab(): Promise<void> {
  try {
    own = (await import('./lab-files.ts')).labFiles();
    status = own.length === 0 ? 'The store in the lab has no files yet.' : '';
  } catch {
    status = 'The storage lab failed to load. Check your connection.';
  }
}

async function show(name: string, read: () => Promise<Uint8Array>): Promise<void> {
  try {
    shown = { name, bytes: await read() };
    status = '';
  } catch (error) {
    status = `${name} can’t be read: ${(error as Error).message}`;
  }
}

function take(file: File | null | undefined): void {
  if (!file) return;
  if (file.size > FILE_BYTES_MAX) {
    status = `${file.name} is too large to open in a browser. Use npm run dump instead.`;
    return;
  }
  void show(file.name, async () => new Uint8Array(await file.arrayBuffer()));
}

function drop(event: DragEvent): void {
  event.preventDefault();
  over = false;
  take(event.dataTransfer?.files[0]);
}

async function look(): Promise<void> {
  try {
    kept = await browseOpfs();
    status = kept.length === 0 ? 'This site has no databases in this browser.' : '';
  } catch (error) {
    status = (error as Error).message;
  }
}
</script>

{#snippet listed(name: string, sizeBytes: number, read: () => Promise<Uint8Array>, from = '')}
  <li>
    <button
      class="file ui-spread ui-break"
      type="button"
      aria-pressed={shown?.name === name}
      onclick={() => show(name, read)}
    >
      <span>{from}{name}</span><span>{grouped(sizeBytes)} B</span>
    </button>
  </li>
{/snippet}

<Panel
  aria-label="File inspector"
  data-over={over ? '' : undefined}
  ondragover={(event) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={() => (over = false)}
  ondrop={drop}
>
  <div class="sources ui-columns">
    <div class="ui-stack">
      <h2>Your own file</h2>
      <p class="ui-note">
        Drop a file anywhere in this box. It is read locally and never uploaded.
      </p>
      <button class="action" type="button" onclick={() => picker.click()}>Choose a file</button>
      <input
        type="file"
        hidden
        aria-label="File to inspect"
        bind:this={picker}
        onchange={() => take(picker.files?.[0])}
      />
    </div>
    <div class="ui-stack">
      <h2>The storage lab</h2>
      <p class="ui-note">
        The files of your run in this browser tab, or else of the lab’s first keys.
      </p>
      <button class="action" type="button" onclick={listLab}>List the lab’s files</button>
      <ul class="ui-mono" aria-label="Files of the storage lab">
        {#each own as { name, bytes } (name)}
          {@render listed(name, bytes.length, async () => bytes)}
        {/each}
      </ul>
    </div>
    <div class="ui-stack">
      <h2>Databases in this browser</h2>
      <p class="ui-note">
        The databases that you created in <em>Getting started</em> or in the console.
      </p>
      <button class="action" type="button" onclick={look}>List databases</button>
      <ul class="ui-mono" aria-label="Files of databases in this browser">
        {#each kept ?? [] as { database, name, sizeBytes, read } (`${database}/${name}`)}
          {@render listed(name, sizeBytes, read, `${database}/`)}
        {/each}
      </ul>
    </div>
  </div>
  <p class="status" role="status">{status}</p>
  {#if shown}
    {#key shown}
      <Lazy
        load={() => import('../../kit/draw/FileView.svelte')}
        props={{ name: shown.name, original: shown.bytes }}
      />
    {/key}
  {:else}
    <p class="ui-note">No file is open. For a sample, list the lab’s files and select one.</p>
  {/if}
</Panel>

<style>
:global(.figure[data-over]) {
  outline: 3px dashed var(--accent);
  outline-offset: -6px;
}

.sources {
  --column: 13rem;
}

.sources div > .action {
  justify-self: start;
}

ul {
  max-height: 12rem;
  overflow-y: auto;
}

.file {
  align-items: center;
  width: 100%;
  min-height: var(--target);
  background: none;
  border: 0;
  border-block-end: 1px solid var(--line);
  cursor: pointer;
}

.file:is(:hover, [aria-pressed='true']) {
  background: var(--accent-wash);
}

.status {
  min-height: 1lh;
}
</style>

<script lang="ts">
// The file inspector. Files can be dropped, chosen, taken from the storage lab, or read from this
// browser's databases. Nothing is uploaded.

import { browseOpfs, type describeFile } from '../../kit/engine.ts';
import { grouped } from '../../kit/text/format.ts';
import { download } from '../../kit/ui/download.ts';
import Lazy from '../../kit/ui/Lazy.svelte';
import LinkButton from '../../kit/ui/LinkButton.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import type { ListedFile } from '../../systems/store/lsm/zip.ts';

const FILE_BYTES_MAX = 256 << 20;

let files: readonly ListedFile[] = $state.raw([]);
let shown = $state.raw<{ name: string; original: Uint8Array; describe: typeof describeFile }>();
let status = $state('');
let over = $state(false);
let picker: HTMLInputElement;
/** The latest choice, which an earlier file that loads more slowly must not replace. */
let chosen: ListedFile | undefined;

/** Lists the files of a source, and opens its log. */
async function list(find: () => Promise<ListedFile[]>, statusIfEmpty: string): Promise<void> {
  status = 'Opening …';
  try {
    const found = await find();
    const first = found.find(({ name }) => name.endsWith('.wal')) ?? found[0];
    if (first) await show(first, found);
    else status = statusIfEmpty;
  } catch (error) {
    status = `The files can’t be listed: ${(error as Error).message}`;
  }
}

function openLab(): void {
  const find = async () => (await import('./lab-files.ts')).labFiles();
  void list(find, 'The store in the lab has no files yet.');
}

function openDatabases(): void {
  const find = async () =>
    (await browseOpfs()).map((file) => ({ ...file, name: `${file.database}/${file.name}` }));
  void list(find, 'This site has no databases in this browser.');
}

async function show(file: ListedFile, listed = files): Promise<void> {
  files = listed;
  chosen = file;
  try {
    const loaded = { original: await bytesOf(file), ...(await import('./describe.ts')) };
    if (file !== chosen) return;
    shown = { name: file.name, ...loaded };
    status = '';
  } catch (error) {
    if (file !== chosen) return;
    shown = undefined;
    status = `${file.name} can’t be read: ${(error as Error).message}`;
  }
}

function bytesOf({ sizeBytes, read }: ListedFile): Promise<Uint8Array> {
  if (sizeBytes <= FILE_BYTES_MAX) return read();
  throw new Error('it is too large to open in a browser. Use npm run dump instead.');
}

function take(file: File | null | undefined): void {
  if (!file) return;
  const read = async () => new Uint8Array(await file.arrayBuffer());
  const own = { name: file.name, sizeBytes: file.size, read };
  const unzip = async () =>
    (await import('../../systems/store/lsm/zip.ts')).filesInZip(await bytesOf(own));
  if (/\.zip$/i.test(file.name)) void list(unzip, `${file.name} is an empty archive.`);
  else void show(own, []);
}

function save(): void {
  if (shown) download(shown.name.split('/').at(-1)!, new Blob([shown.original.slice()]));
}

function drop(event: DragEvent): void {
  event.preventDefault();
  over = false;
  take(event.dataTransfer?.files[0]);
}
</script>

<Panel
  style="margin-top: 0"
  aria-label="File inspector"
  data-over={over ? '' : undefined}
  ondragover={(event) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={() => (over = false)}
  ondrop={drop}
>
  <div class="ui-row full-rows">
    <button class="action" type="button" data-primary={shown ? undefined : ''} onclick={openLab}>
      Open the storage lab’s log
    </button>
    <button class="action" type="button" onclick={() => picker.click()}>Choose a file</button>
    <button class="action" type="button" onclick={openDatabases}>Browser databases</button>
    {#if files.length > 0}
      <select
        class="control"
        aria-label="File"
        value={shown?.name}
        onchange={({ currentTarget }) => show(files[currentTarget.selectedIndex] as ListedFile)}
      >
        {#each files as { name, sizeBytes } (name)}
          <option value={name}>{name}, {grouped(sizeBytes)} B</option>
        {/each}
      </select>
    {/if}
  </div>
  <input
    type="file"
    hidden
    aria-label="File to inspect"
    bind:this={picker}
    onchange={() => take(picker.files?.[0])}
  />
  <p class={{ 'sr-only': !status }} role="status">{status}</p>
  {#if shown}
    {#key shown}
      <Lazy load={() => import('../../systems/disk/draw/FileView.svelte')} props={shown} />
    {/key}
    {#if files.length > 0}<LinkButton onclick={save}>Download the original</LinkButton>{/if}
  {:else}
    <p class="empty ui-note ui-center">
      Open a file, or drop one here, to see what each of its bytes means. Nothing is uploaded.
    </p>
  {/if}
</Panel>

<style>
:global(.figure[data-over]) {
  outline: 3px dashed var(--c-current);
  outline-offset: -6px;
}

select {
  flex: 1 1 10rem;
  min-width: 0;
}

.empty {
  min-height: 12rem;
  padding: var(--space-4);
  background: var(--band);
  text-align: center;
}
</style>

<script lang="ts">
// Where files come from: dropped, picked, from a store made here, or from this browser's own
// databases. Nothing leaves the page.
import { browseOpfs, type KeptFile } from '../../../engine/index.ts';
import Lazy from '../../player/Lazy.svelte';
import { type FileEntry, OwnStore } from './own-store.ts';
import { FILE_BYTES_MAX } from './view.ts';

const ORDERS = 50;

let store: OwnStore | undefined;
let own: readonly FileEntry[] = $state.raw([]);
let kept: readonly KeptFile[] | undefined = $state.raw();
let shown: { readonly name: string; readonly bytes: Uint8Array } | undefined = $state.raw();
let said = $state('');
let key = $state('crab');
let value = $state('orange');
let over = $state(false);
let picker: HTMLInputElement;

function change(act: (store: OwnStore) => void): void {
  store ??= new OwnStore();
  act(store);
  own = store.list();
  said = `The store has ${own.length} files now.`;
}

function put(event: SubmitEvent): void {
  event.preventDefault();
  change((to) => to.put(key, value));
}

async function show(name: string, read: () => Promise<Uint8Array>): Promise<void> {
  try {
    shown = { name, bytes: await read() };
    said = '';
  } catch (error) {
    said = `${name} can’t be read: ${(error as Error).message}`;
  }
}

function take(file: File | null | undefined): void {
  if (!file) return;
  if (file.size > FILE_BYTES_MAX) {
    said = `${file.name} is too big for a page: look at it with npm run dump.`;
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
    said = kept.length === 0 ? 'This browser keeps no database of this site.' : '';
  } catch (error) {
    said = (error as Error).message;
  }
}
</script>

{#snippet listed(name: string, sizeBytes: number, read: () => Promise<Uint8Array>, from = '')}
  <li>
    <button class="file" type="button" aria-pressed={shown?.name === name} onclick={() => show(name, read)}
      ><span>{from}{name}</span><small>{sizeBytes.toLocaleString('en-US')} B</small></button
    >
  </li>
{/snippet}

<!-- svelte-ignore a11y_no_static_element_interactions (the button in it does the same) -->
<section
  class="inspector not-content"
  aria-label="File inspector"
  data-over={over ? '' : undefined}
  ondragover={(event) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={() => (over = false)}
  ondrop={drop}
>
  <div class="sources">
    <div>
      <h2>A file of yours</h2>
      <p>Drop one anywhere in this box. It is read in this page and sent nowhere.</p>
      <button class="action" type="button" onclick={() => picker.click()}>Pick a file</button>
      <input type="file" hidden aria-label="File to look into" bind:this={picker} onchange={() => take(picker.files?.[0])} />
    </div>
    <div>
      <h2>A store made here</h2>
      <form onsubmit={put}>
        <input type="text" aria-label="Key" maxlength="40" required bind:value={key} />
        <input type="text" aria-label="Value" maxlength="200" bind:value />
        <button class="action">Put</button>
        <button class="action" type="button" onclick={() => change((to) => to.remove(key))}>Delete</button>
      </form>
      <p class="row">
        <button class="action" type="button" onclick={() => change((to) => to.putOrders(ORDERS))}>Put {ORDERS} orders</button>
        <button class="action" type="button" onclick={() => change((to) => to.flush())}>Flush</button>
        <button class="action" type="button" onclick={() => change((to) => to.flush('deflate'))}>Flush, compressed</button>
      </p>
      <ul aria-label="Files of the store">
        {#each own as { name, sizeBytes, read } (name)}{@render listed(name, sizeBytes, read)}{/each}
      </ul>
    </div>
    <div>
      <h2>Databases of this browser</h2>
      <p>What you wrote on <em>Getting started</em>, or in the console.</p>
      <button class="action" type="button" onclick={look}>Look for them</button>
      <ul aria-label="Files of databases in this browser">
        {#each kept ?? [] as { database, name, sizeBytes, read } (`${database}/${name}`)}
          {@render listed(name, sizeBytes, read, `${database}/`)}
        {/each}
      </ul>
    </div>
  </div>
  <p class="said" role="status">{said}</p>
  {#if shown}
    {#key shown}
      <Lazy
        load={() => import('./FileView.svelte')}
        props={{ name: shown.name, original: shown.bytes }}
      />
    {/key}
  {:else}
    <p class="empty">No file is open. Put some orders, flush, and open a file of the store.</p>
  {/if}
</section>

<style>
  .inspector {
    container: inspector / inline-size;
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-block-start: 2px solid var(--ink);
    background: var(--surface);
    font-family: var(--font-ui);
    font-size: var(--text-ui);
  }

  .inspector[data-over] {
    outline: 3px dashed var(--accent);
    outline-offset: -6px;
  }

  .sources {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.6fr) minmax(0, 1fr);
    gap: var(--space-6);
  }

  h2 {
    margin: 0 0 var(--space-1);
    font-size: var(--text-ui);
    font-weight: 600;
  }

  p {
    margin: 0 0 var(--space-2);
    color: var(--ink-soft);
  }

  form,
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin: 0 0 var(--space-2);
  }

  input[type='text'] {
    box-sizing: border-box;
    flex: 1 1 6rem;
    min-width: 0;
    height: var(--target);
    padding: 0 var(--space-2);
    background: var(--ground);
    border: var(--stroke) solid var(--line-strong);
    border-radius: var(--radius);
    font-family: var(--font-mono);
    font-size: 1rem;
    color: var(--ink);
  }

  ul {
    max-height: 12rem;
    margin: var(--space-2) 0 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
  }

  .file {
    display: flex;
    justify-content: space-between;
    gap: var(--space-2);
    width: 100%;
    min-height: var(--target);
    padding: 0 var(--space-2);
    align-items: center;
    background: none;
    border: 0;
    border-block-end: 1px solid var(--line);
    font: inherit;
    font-family: var(--font-mono);
    color: var(--ink);
    cursor: pointer;
  }

  .file:hover,
  .file[aria-pressed='true'] {
    background: var(--accent-wash);
  }

  .file span {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .said {
    min-height: 1.5em;
    margin-block: var(--space-3);
  }

  .empty {
    padding-block: var(--space-8);
    text-align: center;
  }

  @container inspector (width < 44rem) {
    .sources {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>

<script lang="ts">
// Lists the pages cached in this browser, and offers to download the whole book.
//
// It is also shown in place of an uncached page when the browser is offline.
import { onDestroy, onMount } from 'svelte';
import { ask, connect } from './client.ts';
import type { OfflineCacheState, OfflineRequest } from './messages.ts';

interface Props {
  /** URL of the page that contains this component. */
  readonly home: string;
  readonly base: string;
}

const { home, base }: Props = $props();

const FAILURES: Record<string, string> = {
  QuotaExceededError: 'The browser’s storage is full. The pages already saved have been kept.',
  OtherEdition: 'The site has been updated. Reload this page to continue.',
};
const NO_CONNECTION =
  'The connection was lost. The pages already saved have been kept, so you can resume later.';

let worker: ServiceWorker | undefined;
let shelf: OfflineCacheState | undefined = $state.raw();
let refused = $state(false);
let elsewhere = $state(false);
let saving = $state(false);
let said = $state('');
/** Bytes missing when the download started. */
let wantedBytes = $state(0);

const isWhole = $derived(shelf?.missing.length === 0);
const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;

onMount(async () => {
  elsewhere = location.pathname !== home;
  try {
    worker = await connect();
    await sendAndUpdate({ ask: 'shelf' });
  } catch {
    refused = true;
  }
});
onDestroy(() => {
  saving = false;
});

/** Sends a request to the service worker. Returns false on failure. */
async function sendAndUpdate(question: OfflineRequest): Promise<boolean> {
  const { shelf: state, failed } = await ask(worker!, question);
  if (state) shelf = state;
  if (failed) said = FAILURES[failed] ?? NO_CONNECTION;
  return !failed;
}

async function save(): Promise<void> {
  said = '';
  saving = true;
  wantedBytes = shelf!.missingBytes;
  while (saving && !isWhole)
    if (!(await sendAndUpdate({ ask: 'keep', part: shelf!.missing[0]! }))) break;
  saving = false;
}

async function forget(): Promise<void> {
  await sendAndUpdate({ ask: 'forget' });
  said = 'Removed. Your databases are untouched.';
}

async function renew(): Promise<void> {
  said = 'Looking…';
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    await registration!.update();
    said = registration!.installing
      ? 'A newer version is downloading, and will replace this one when it is complete.'
      : 'You have the latest version.';
  } catch {
    said = 'The site can’t be reached right now.';
  }
}
</script>

<section
  class="shelf not-content ui-text"
  aria-label="On this device"
  data-shelf={refused ? 'refused' : shelf ? 'ready' : 'loading'}
>
  {#if elsewhere}
    <p class="lead">You are offline, and this page isn’t on this device.</p>
    <button class="action" type="button" onclick={() => location.reload()}>Try again</button>
  {/if}
  {#if refused}
    <p class="lead">This browser can’t save the site for offline reading.</p>
    <p>
      The usual causes are a private window, blocked site data or a connection without HTTPS. All
      pages still work while you are online.
    </p>
  {:else if shelf}
    <p class="lead">
      {#if isWhole}The whole book is on this device: {shelf.pagesOfBook} pages, the search and the engine.
      {:else}On this device: {shelf.pages.length} of {shelf.pagesOfBook} pages.{/if}
    </p>
    {#if saving}
      <label>
        {megabytes(wantedBytes - shelf.missingBytes)} of {megabytes(wantedBytes)}
        <progress max={wantedBytes} value={wantedBytes - shelf.missingBytes}></progress>
      </label>
    {/if}
    <div class="buttons">
      {#if saving}
        <button
          class="action"
          type="button"
          onclick={() => {
            saving = false;
          }}
        >
          Stop
        </button>
      {:else}
        {#if !isWhole}
          <button class="action" type="button" onclick={save}>
            Save the whole book ({megabytes(shelf.missingBytes)})
          </button>
        {/if}
        <button class="action" type="button" onclick={renew}>Check for updates</button>
        <button class="action" type="button" onclick={forget}>Remove</button>
      {/if}
    </div>
    {#if !isWhole && shelf.pages.length > 0}
      <ul class="ui-list">
        {#each shelf.pages as { path, title } (path)}
          <li><a href={base + path}>{title}</a></li>
        {/each}
      </ul>
    {/if}
  {:else}
    <p class="lead">Checking for saved pages…</p>
  {/if}
  <p role="status">{said}</p>
</section>

<style>
.shelf {
  display: grid;
  gap: var(--space-3);
  justify-items: start;
  max-width: var(--figure-full);
  min-height: 14rem;
  align-content: start;
  margin-block: var(--space-8);
  padding: var(--space-4);
  background: var(--surface);
  border-block: 2px solid var(--ink);
}

.lead {
  font-size: 1.125rem;
  font-weight: 600;
}

label {
  display: grid;
  gap: var(--space-1);
  width: 100%;
  font-variant-numeric: tabular-nums;
}

progress {
  appearance: none;
  width: 100%;
  height: 0.75rem;
  background: var(--band);
  border: 1px solid var(--line-strong);
}

progress::-webkit-progress-bar {
  background: var(--band);
}

progress::-webkit-progress-value {
  background: var(--c-durable);
}

progress::-moz-progress-bar {
  background: var(--c-durable);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

ul {
  columns: 15rem;
  width: 100%;
}

a {
  display: flex;
  align-items: center;
  min-height: var(--target);
  color: var(--accent);
}
</style>

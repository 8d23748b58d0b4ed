<script lang="ts">
// A summary of the reader's progress, with controls to export, import and erase it.
import { onMount, tick } from 'svelte';
import { listText, plural } from '../text/format.ts';
import Prose from '../ui/Prose.svelte';
import { countOf, parseProgressFile, progressFile } from './progress.ts';
import { progress } from './progress-store.svelte.ts';

/** A progress file is a few kilobytes. Files over this limit are rejected without being read. */
const FILE_BYTES_MAX = 4_000_000;

const uid = $props.id();
let ready = $state(false);
let isConfirming = $state(false);
let notice = $state('');
let picker: HTMLInputElement;
let root: HTMLElement;
const count = $derived(countOf(progress.all));
const empty = $derived(progress.all.size === 0);

onMount(() => {
  progress.load();
  ready = true;
});

function save(): void {
  const url = URL.createObjectURL(
    new Blob([progressFile(progress.all)], { type: 'application/json' }),
  );
  const link = document.createElement('a');
  link.href = url;
  link.download = 'ferrisdb-progress.json';
  link.click();
  URL.revokeObjectURL(url);
  notice = 'Saved as ferrisdb-progress.json.';
}

async function load(): Promise<void> {
  const file = picker.files?.[0];
  picker.value = '';
  if (file) notice = await merge(file);
}

/** Merges a progress file into the stored progress, and returns a status message. */
async function merge(file: File): Promise<string> {
  if (file.size > FILE_BYTES_MAX)
    return 'This file is too large to be a progress file. Nothing was changed.';
  const parsed = parseProgressFile(await file.text());
  if (parsed.kind === 'newer')
    return 'This file was saved by a newer version of the site. Reload the page and try again.';
  if (parsed.kind === 'unreadable')
    return 'This is not a FerrisDB progress file. Nothing was changed.';
  progress.add(parsed.progress);
  return 'The file was merged with your existing progress.';
}

async function setConfirming(open: boolean): Promise<void> {
  isConfirming = open;
  await tick();
  root.querySelector<HTMLElement>(open ? '[data-keep]' : '[data-forget]')?.focus();
}

function forget(): void {
  progress.forget();
  notice = 'Forgotten.';
  void setConfirming(false);
}

function summary(): string {
  if (!ready) return 'Your exercises are counted here.';
  if (empty) return 'You have not tried an exercise in this browser yet.';
  const { solved, tried, predicted } = count;
  const parts = [`You have solved ${plural(solved, 'exercise')}`];
  if (tried > 0) parts.push(`tried ${tried} more`);
  if (predicted > 0) parts.push(`made ${plural(predicted, 'prediction')}`);
  return `${listText(parts)}.`;
}
</script>

<section class="progress" aria-labelledby="{uid}-title" bind:this={root}>
  <p class="block-label" id="{uid}-title">Your progress</p>
  <p class="without-scripts">Progress is stored in your browser, which requires JavaScript.</p>
  <p class="count"><Prose text={summary()} /></p>
  <p class="where">
    {#if progress.kept === 'here only'}
      Browser storage is unavailable, so your progress is lost when you close the page. Save it as a
      file to keep it.
    {:else if progress.kept === 'newer site'}
      Your progress was saved by a newer version of this site and is unchanged. Reload the page to
      see it.
    {:else}
      Your progress is stored only in this browser. To move it to another browser, save it as a file
      and load the file there. The file does not include your code.
    {/if}
  </p>
  <div class="ui-row not-content">
    <button class="action" type="button" disabled={!ready || empty} onclick={save}>
      Save as a file
    </button>
    <button class="action" type="button" onclick={() => picker.click()}>Load a file</button>
    <input
      type="file"
      accept="application/json,.json"
      hidden
      aria-label="Progress file"
      bind:this={picker}
      onchange={load}
    />
    {#if isConfirming}
      <span class="ui-row" role="group" aria-label="Delete all progress?">
        <button class="action" type="button" data-kind="fault" onclick={forget}>
          Delete all progress
        </button>
        <button class="action" type="button" data-keep onclick={() => setConfirming(false)}>
          Cancel
        </button>
      </span>
    {:else}
      <button
        class="action"
        type="button"
        data-forget
        disabled={!ready || empty}
        onclick={() => setConfirming(true)}
      >
        Start over
      </button>
    {/if}
  </div>
  <p class="notice ui-text" role="status"><Prose text={notice} /></p>
</section>

<style>
.progress {
  max-width: var(--measure);
  margin-block: var(--space-12) var(--space-8);
  padding-top: var(--space-3);
  border-top: 2px solid var(--ink);
}

.count {
  margin: var(--space-1) 0 0;
  font-family: var(--font-prose);
  font-size: var(--text-h3);
  font-variant-numeric: tabular-nums;
}

.where {
  margin: var(--space-2) 0 var(--space-4);
}

.notice {
  min-height: 1.5em;
  margin: var(--space-2) 0 0;
  color: var(--ink-soft);
}
</style>

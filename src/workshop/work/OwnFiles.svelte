<script lang="ts">
// A hex viewer for the files of the reader's store, annotated by a layout that the reader writes.

import { onMount } from 'svelte';
import type { WorkerError } from '../../kit/page/worker-client.ts';
import Panel from '../../kit/ui/Panel.svelte';
import FileView from '../../systems/disk/draw/FileView.svelte';
import { LAYOUT } from './layout-of-solution.ts';
import { describeBy, type Layout, readLayout } from './layout-text.ts';
import { ownProgram, programWorker } from './own-program.ts';
import type { CreatedFile } from './worker.ts';

const KEPT = 'ferrisdb workshop layout';

const worker = programWorker();

let ready = $state(false);
let text = $state(LAYOUT);
let files: readonly CreatedFile[] = $state.raw([]);
let name = $state('');
let status = $state(
  'The sample workload puts ten keys, flushes if your store supports it, and updates three keys.',
);

const understood = $derived(readLayout(text));
let layout: Layout = $state.raw(new Map());
$effect(() => {
  if ('layout' in understood) layout = understood.layout;
});
const file = $derived(files.find((one) => one.name === name));
const describe = $derived((what: string, bytes: Uint8Array) => describeBy(layout, what, bytes));

onMount(() => {
  try {
    text = localStorage.getItem(KEPT) ?? LAYOUT;
  } catch {
    // Storage is blocked, so the layout is kept only in memory.
  }
  ready = true;
  return () => worker.stop();
});

function keep(): void {
  try {
    localStorage.setItem(KEPT, text);
  } catch {
    // Storage is blocked or full.
  }
}

async function fill(): Promise<void> {
  status = 'Running your store.';
  try {
    const { text: program, from } = await ownProgram();
    worker.stop();
    files = await worker.call('sampleFiles', program);
    name = files[0]?.name ?? '';
    status = `These files were written by ${from}.`;
  } catch (error) {
    if ((error as WorkerError).kind !== 'stopped')
      status = `The run failed: ${(error as Error).message}`;
  }
}
</script>

<Panel
  question="What is in your files?"
  aria-label="Your store’s files"
  data-own-files={ready ? 'ready' : 'loading'}
>
  <label class="ui-stack">
    File layout, one structure per line
    <textarea
      bind:value={text}
      onchange={keep}
      rows={Math.max(text.split('\n').length, 4)}
      wrap="off"
      spellcheck="false"
      autocapitalize="off"
      autocorrect="off"
      aria-invalid={!('layout' in understood)}></textarea>
  </label>
  <p class="wrong ui-bad" role="status">
    {'message' in understood ? `Line ${understood.line}: ${understood.message}` : ''}
  </p>
  <div class="ui-row">
    <button class="action" type="button" data-primary onclick={fill}>Write sample data</button>
    {#each files as one (one.name)}
      <button
        class="action"
        type="button"
        aria-pressed={one.name === name}
        onclick={() => (name = one.name)}
      >
        {one.name}
      </button>
    {/each}
  </div>
  <p role="status">{status}</p>
  {#if file}
    {#key file}
      <FileView name={file.name} original={file.bytes} {describe} isOwn />
    {/key}
  {/if}
</Panel>

<style>
textarea {
  padding: var(--space-2) var(--space-3);
  resize: vertical;
  background: var(--ground);
  border: 1px solid var(--line-strong);
  font: 1rem / 1.5 var(--font-mono);
}

.wrong {
  min-height: 1lh;
}

[aria-pressed='true'] {
  background: var(--band);
  border-color: var(--ink);
}
</style>

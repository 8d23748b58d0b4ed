<script lang="ts">
// The open database, and the ways to open a file: a button, or a drop anywhere on the page.

import { counted } from '../../../kit/text/format.ts';
import type { ImportAction } from '../actions.ts';
import type { Progress } from '../events.ts';
import type { LabState } from '../state.ts';
import CsvForm from './CsvForm.svelte';

/** Longer warnings about a CSV file start folded, so that the editor stays in view. */
const UNFOLDED_LENGTH_MAX = 400;

interface Props {
  lab: LabState;
  hasFiles: boolean;
  /** The progress of a file that is loading. */
  progress: Progress | undefined;
  /** The reason that a file was not opened, or empty. */
  problem: string;
  onfiles: (files: readonly File[]) => void;
  onimport: (action: ImportAction) => void;
}
let { lab, hasFiles, progress, problem, onfiles, onimport }: Props = $props();

let root: HTMLElement;
let picker: HTMLInputElement;
let openButton: HTMLElement;
let isDragging = $state(false);

const { file, warnings, imported } = $derived(lab);
const isUnfolded = $derived(
  imported !== undefined &&
    ((problem !== '' && problem === lab.notice) ||
      (warnings.length > 0 && warnings.join().length <= UNFOLDED_LENGTH_MAX)),
);
let areWarningsShown = $derived(isUnfolded);
const isIdle = $derived(!hasFiles && !progress && !problem);

async function open(files: readonly File[]): Promise<void> {
  onfiles(files);
  // The bar can move when it starts to show the progress.
  await new Promise(requestAnimationFrame);
  root.scrollIntoView({ block: 'nearest' });
}

function onchange(): void {
  if (picker.files?.length) void open([...picker.files]);
  // Choosing the same file again must fire another change event.
  picker.value = '';
}

/** The pressed button may disappear, so the focus moves to one that stays. */
function importAgain(action: ImportAction): void {
  openButton.focus();
  onimport(action);
}

function ondragover(event: DragEvent): void {
  isDragging = event.dataTransfer?.types.includes('Files') ?? false;
  if (isDragging) event.preventDefault();
}

function ondrop(event: DragEvent): void {
  isDragging = false;
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  void open([...event.dataTransfer.files]);
}
</script>

<svelte:window {ondragover} {ondrop} ondragleave={() => (isDragging = false)} />

<div class={['bar ui-break', { idle: isIdle }]} role="group" aria-label="Database">
  <div class="ui-row" bind:this={root}>
    <p class="text">
      {#if progress}
        <b class="busy">{progress.text}</b>
        <progress aria-label="Loading" value={progress.fraction}></progress>
      {:else if file}
        <b>{file.name}</b>
        <span class="ui-note">
          A copy on {lab.isOnStore ? 'one store' : 'three simulated servers'} in this tab.
        </span>
      {:else}
        <span class="ui-note">Or use your own SQLite or CSV file.</span>
        <span class="ui-note">It never leaves your browser.</span>
      {/if}
    </p>
    {#if warnings.length > 0 || imported}
      <button
        class="action"
        type="button"
        aria-expanded={areWarningsShown}
        onclick={() => (areWarningsShown = !areWarningsShown)}
      >
        {warnings.length > 0 ? counted(warnings.length, 'warning') : 'CSV settings'}
      </button>
    {/if}
    <button class="action" type="button" bind:this={openButton} onclick={() => picker.click()}>
      Open a file
    </button>
    <input type="file" multiple hidden bind:this={picker} {onchange} />
  </div>
  {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
  {#if areWarningsShown}
    <ul class="ui-note" hidden={warnings.length === 0}>
      {#each warnings as warning, index (index)}<li>{warning}.</li>{/each}
    </ul>
    {#if imported}
      <CsvForm {imported} onimport={importAgain} />
    {/if}
  {/if}
</div>
{#if isDragging}<p class="target">Drop the file to open it in the lab</p>{/if}

<style>
/* The first row can stand beside the examples, and the others take the lab's whole width. */
.bar {
  display: contents;
}

.ui-row {
  flex: 1 1 19rem;
}

.bar > :global(* + *) {
  flex-basis: 100%;
}

/* Until the reader opens a file, the sample comes first. */
.idle > * {
  order: 1;
}

.text {
  display: grid;
  flex: 1 1 5rem;
  line-height: 1.35;
  text-align: end;
}

progress {
  width: 100%;
  accent-color: var(--ink);
}

.busy {
  color: var(--ink);
}

.problem {
  padding: var(--space-2);
  background: var(--c-corrupt-wash);
}

li::first-letter {
  text-transform: uppercase;
}

li + li {
  margin-block-start: var(--space-1);
}

.target {
  position: fixed;
  z-index: 10;
  inset: 40% 0 auto;
  width: fit-content;
  padding: var(--space-6);
  margin-inline: auto;
  background: var(--surface);
  border: 3px solid var(--c-current);
  font-weight: 700;
  pointer-events: none;
}
</style>

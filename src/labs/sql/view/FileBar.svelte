<script lang="ts">
// The open database, and the ways to open a file: a button, or a drop anywhere on the page.
import { DATABASE_LIMITS_TEXT, type ImportAction } from '../actions.ts';
import { counted } from '../counted.ts';
import type { LabState } from '../state.ts';
import CsvForm from './CsvForm.svelte';

/** Longer warnings start folded, so that the editor stays in view. */
const UNFOLDED_LENGTH_MAX = 400;

interface Props {
  lab: LabState;
  /** The progress of a file that is loading, or empty. */
  progress: string;
  /** The reason that a file was not opened, or empty. */
  problem: string;
  onfiles: (files: readonly File[]) => void;
  onimport: (action: ImportAction) => void;
  onsample: () => void;
  onstop: () => void;
}
let { lab, progress, problem, onfiles, onimport, onsample, onstop }: Props = $props();

let root: HTMLElement;
let picker: HTMLInputElement;
let openButton: HTMLElement;
let isDragging = $state(false);

const { warnings, imported } = $derived(lab);
const isUnfolded = $derived(
  (problem !== '' && problem === lab.notice) ||
    (warnings.length > 0 && warnings.join().length <= UNFOLDED_LENGTH_MAX),
);

function onchange(): void {
  if (picker.files?.length) onfiles([...picker.files]);
  // Choosing the same file again must fire another change event.
  picker.value = '';
}

/** The pressed button is about to disappear, so the focus moves to one that stays. */
function keepingFocus(press: () => void): void {
  openButton.focus();
  press();
}

function ondragover(event: DragEvent): void {
  isDragging = event.dataTransfer?.types.includes('Files') ?? false;
  if (isDragging) event.preventDefault();
}

function ondrop(event: DragEvent): void {
  isDragging = false;
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  root.scrollIntoView({ block: 'center' });
  onfiles([...event.dataTransfer.files]);
}
</script>

<svelte:window {ondragover} {ondrop} ondragleave={() => (isDragging = false)} />

<div class="bar ui-stack ui-break" role="group" aria-label="Database" bind:this={root}>
  <div class="ui-row">
    <p class="text">
      <b class:busy={progress !== ''}>{progress || lab.fileName || 'Use your own database'}</b>
      <span class="ui-note">
        Drop a SQLite file or dump of up to {DATABASE_LIMITS_TEXT}, or a small CSV file. It never
        leaves your browser.
      </span>
    </p>
    <button
      class="action"
      type="button"
      bind:this={openButton}
      onclick={() => (progress ? onstop() : picker.click())}
    >
      {progress ? 'Stop' : 'Open a file'}
    </button>
    {#if lab.fileName}
      <button class="action" type="button" onclick={() => keepingFocus(onsample)}>
        Back to the sample
      </button>
    {/if}
    <input type="file" multiple hidden bind:this={picker} {onchange} />
  </div>
  {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
  {#if warnings.length > 0 || imported}
    <details open={isUnfolded}>
      <summary>
        {warnings.length > 0
          ? `${counted(warnings.length, 'warning')} about the file`
          : 'CSV settings'}
      </summary>
      <ul class="ui-note">
        {#each warnings as warning, index (index)}<li>{warning}.</li>{/each}
      </ul>
      {#if imported}<CsvForm
          {imported}
          onimport={(action) => keepingFocus(() => onimport(action))}
        />{/if}
    </details>
  {/if}
</div>
{#if isDragging}<p class="target">Drop the file to open it in the lab</p>{/if}

<style>
.bar {
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--line-strong);
}

.text {
  display: grid;
  flex: 1 1 16rem;
  line-height: 1.35;
}

.busy {
  color: var(--accent);
}

.problem {
  padding: var(--space-2);
  background: var(--accent-wash);
}

summary {
  padding-block: var(--space-2);
  font-size: var(--text-label);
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
  border: 3px solid var(--accent);
  font-weight: 700;
  pointer-events: none;
}
</style>

<script lang="ts">
// Controls for the reader's workshop code: version history, project download and file import.
import VersionList from './VersionList.svelte';
import type { Version, WorkshopName } from './versions.ts';

interface Props {
  workshop: WorkshopName;
  step: number;
  versions: readonly Version[];
  /** False if the browser cannot store versions. */
  kept: boolean;
  code: string;
  take: (code: string) => void;
}
let { workshop, step, versions, kept, code, take }: Props = $props();

let isOpen = $state(false);
let said = $state('');
let picker: HTMLInputElement;

async function download(): Promise<void> {
  said = 'Packaging your code as a project.';
  try {
    const { zipOf } = await import('./project/project.ts');
    const { name, bytes } = await zipOf(workshop, code, step);
    const url = URL.createObjectURL(new Blob([bytes], { type: 'application/zip' }));
    const link = document.createElement('a');
    link.href = url;
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(url));
    said = `Saved as ${name}. Unzip it and run “node test.js” in its folder.`;
  } catch {
    said =
      'The download failed because part of this page did not load. Reload the page and try again.';
  }
}

async function load(): Promise<void> {
  const [file] = picker.files ?? [];
  picker.value = '';
  if (!file) return;
  try {
    const { codeIn } = await import('./project/load.ts');
    const found = await codeIn(workshop, file);
    if ('code' in found) take(found.code);
    said = found.message;
  } catch {
    said = 'The file could not be read. Nothing was changed.';
  }
}
</script>

<div class="tools" role="group" aria-label="Your code">
  <button type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
    Earlier versions{versions.length > 0 ? ` (${versions.length})` : ''}
  </button>
  <button type="button" onclick={download}>Download</button>
  <button type="button" onclick={() => picker.click()}>Load a file</button>
  <input
    type="file"
    accept=".zip,.ts,.js,.mjs"
    aria-label="Load a file"
    tabindex="-1"
    hidden
    bind:this={picker}
    onchange={load}
  />
</div>
{#if !kept}
  <p role="status">
    Browser storage is unavailable, so earlier versions are lost when you close the page. Download
    your code to keep it.
  </p>
{/if}
<p role="status" hidden={!said}>{said}</p>
<!-- Always rendered, because the build omits the styles of components that no page renders. -->
<div hidden={!isOpen}><VersionList {versions} {code} {take} /></div>

<style>
.tools {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  margin-top: var(--space-2);
}

button {
  min-height: var(--target);
  padding: 0;
  background: none;
  border: 0;
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  color: var(--accent);
  text-decoration: underline;
  text-underline-offset: 0.2em;
  cursor: pointer;
}

p {
  max-width: var(--measure);
  margin: 0 0 var(--space-2);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  color: var(--ink-soft);
}
</style>

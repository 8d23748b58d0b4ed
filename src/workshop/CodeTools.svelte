<script lang="ts">
// Controls for the reader's workshop code: version history, project download and file import.
import { download } from '../kit/ui/download.ts';
import LinkButton from '../kit/ui/LinkButton.svelte';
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
let status = $state('');
let picker: HTMLInputElement;

async function saveProject(): Promise<void> {
  status = 'Packaging your code as a project.';
  try {
    const { zipOf } = await import('./project/project.ts');
    const { name, bytes } = await zipOf(workshop, code, step);
    download(name, new Blob([bytes], { type: 'application/zip' }));
    status = `Saved as ${name}. Unzip it and run “node test.js” in its folder.`;
  } catch {
    status =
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
    status = found.message;
  } catch {
    status = 'The file could not be read. Nothing was changed.';
  }
}
</script>

<div class="ui-row" style:--gap="0 var(--space-4)" role="group" aria-label="Your code">
  <LinkButton aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
    Earlier versions{versions.length > 0 ? ` (${versions.length})` : ''}
  </LinkButton>
  <LinkButton onclick={saveProject}>Download</LinkButton>
  <LinkButton onclick={() => picker.click()}>Load a file</LinkButton>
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
  <p class="ui-note" role="status">
    Browser storage is unavailable, so earlier versions are lost when you close the page. Download
    your code to keep it.
  </p>
{/if}
<p class="ui-note" role="status" hidden={!status}>{status}</p>
<!-- Always rendered, because the build omits the styles of components that no page renders. -->
<div hidden={!isOpen}><VersionList {versions} {code} {take} /></div>

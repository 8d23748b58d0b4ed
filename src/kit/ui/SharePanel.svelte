<script lang="ts">
// The ways to show a figure outside its page, offered after Share: full screen, embedded in another
// site, or as an image.
import { embedCode, embedUrl } from './embed.ts';
import FullScreen from './FullScreen.svelte';

interface Props {
  figure: HTMLElement;
  /** The share link of the displayed position. */
  url: string;
}
let { figure, url }: Props = $props();

/** The embedded page adds a link to the chapter below the figure. */
const SOURCE_LINK_PX = 40;

let panel: HTMLElement;
let code = $state('');
let status = $state('');
let fullScreenPx = $state(0);

const title = () => figure.querySelector('.figure-question')?.textContent?.trim() ?? 'FerrisDB';

function heightPx(): number {
  const notes = [panel, ...figure.querySelectorAll<HTMLElement>('.figure-note, .figure-tools')];
  return notes.reduce((px, note) => px - note.offsetHeight, figure.offsetHeight + SOURCE_LINK_PX);
}

async function copyCode(): Promise<void> {
  code = embedCode(url, title(), heightPx());
  status = await (navigator.clipboard?.writeText(code) ?? Promise.reject()).then(
    () => 'Embed code copied.',
    () => 'Copy the code below.',
  );
}

async function save(): Promise<void> {
  status = 'Creating the image…';
  try {
    const { saveImage } = await import('./save-image.ts');
    status = `Saved ${await saveImage(figure, title())}.`;
  } catch {
    status = 'The image could not be created. Try again, or take a screenshot.';
  }
}
</script>

<div class="share-panel" role="group" aria-label="Show this figure elsewhere" bind:this={panel}>
  <button class="action" type="button" onclick={() => (fullScreenPx = heightPx())}>
    Full screen
  </button>
  <button class="action" type="button" onclick={copyCode}>Embed</button>
  <button class="action" type="button" onclick={save}>Save image</button>
  <span role="status">{status}</span>
  {#if code}
    <input
      class="control control-mono"
      readonly
      aria-label="Embed code"
      value={code}
      onfocus={({ currentTarget }) => currentTarget.select()}
    />
  {/if}
  {#if fullScreenPx > 0}
    <FullScreen
      url={embedUrl(url, document.documentElement.dataset.theme)}
      title={title()}
      heightPx={fullScreenPx}
      onclose={() => (fullScreenPx = 0)}
    />
  {/if}
</div>

<style>
.share-panel {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
  padding: 0 var(--figure-pad) var(--space-3);
  background: var(--accent-wash);
}

input {
  flex: 1 0 100%;
  min-width: 0;
}
</style>

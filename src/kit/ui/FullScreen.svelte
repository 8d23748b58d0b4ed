<script lang="ts">
// Fills the screen with a figure, enlarged for a projector. The figure runs in a scaled frame,
// because scaling it in place would distort the pointer coordinates that its drawings measure.
import { onMount } from 'svelte';

interface Props {
  /** The URL of the figure without its page. */
  url: string;
  title: string;
  heightPx: number;
  onclose: () => void;
}
let { url, title, heightPx, onclose }: Props = $props();

/** The width at which figures use their widest layout. */
const WIDTH_PX = 960;

let dialog: HTMLDialogElement;
let screen: HTMLElement;
let screenWidthPx = $state(0);
let screenHeightPx = $state(0);
const scale = $derived(Math.max(1, Math.min(screenWidthPx / WIDTH_PX, screenHeightPx / heightPx)));

onMount(() => {
  dialog.showModal();
  // Without this API, as on an iPhone, the dialog still fills the window.
  screen.requestFullscreen?.().catch(() => {});
});

/** Gives the keys to the figure, except for Escape. */
function onload({ currentTarget }: Event): void {
  const inner = (currentTarget as HTMLIFrameElement).contentDocument;
  inner?.addEventListener('keydown', ({ key }) => key === 'Escape' && dialog.close());
  (currentTarget as HTMLIFrameElement).focus();
}
</script>

<dialog aria-label={title} bind:this={dialog} {onclose}>
  <div
    class="screen"
    bind:this={screen}
    bind:clientWidth={screenWidthPx}
    bind:clientHeight={screenHeightPx}
    onfullscreenchange={() => document.fullscreenElement || dialog.close()}
  >
    <iframe
      src={url}
      {title}
      style:width="{100 / scale}%"
      style:height="{100 / scale}%"
      style:scale
      {onload}
    ></iframe>
    <button class="action" type="button" onclick={() => dialog.close()}>Exit</button>
  </div>
</dialog>

<style>
dialog,
.screen {
  width: 100%;
  max-width: none;
  height: 100%;
  max-height: none;
  margin: 0;
  padding: 0;
  overflow: hidden;
  background: var(--surface);
  border: 0;
}

iframe {
  max-width: none;
  border: 0;
  transform-origin: 0 0;
}

.action {
  position: absolute;
  inset-block-end: var(--space-2);
  inset-inline-end: var(--space-2);
}
</style>

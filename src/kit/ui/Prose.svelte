<script lang="ts">
// A caption or a label that can change, and that a browser may translate. Each change replaces all
// of the element's contents, whatever a translator has made of them (docs/decisions/0068).
import { onMount } from 'svelte';
import { type CaptionSource, captionHtml, captionOf, captionText } from '../text/caption.ts';

let { text = '' }: { text: CaptionSource | undefined } = $props();

let span: HTMLElement;
const html = $derived(captionHtml(captionOf(text)));

// Hydration keeps the build's HTML, although the text can depend on the browser.
onMount(() => {
  if (span.textContent !== captionText(captionOf(text))) span.innerHTML = html;
});
</script>

<span bind:this={span}>{@html html}</span>

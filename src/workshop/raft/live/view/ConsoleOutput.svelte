<script lang="ts">
// The latest lines that the reader's servers have logged. It appears with the first line.
let { lines }: { lines: readonly string[] } = $props();
</script>

{#if lines.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, by keys too) -->
  <div class="ui-panel" role="group" aria-label="Console output" tabindex="0">
    <pre class="ui-mono ui-break">{lines.join('\n')}</pre>
  </div>
{/if}

<style>
/* The reversed column stays scrolled to the newest line. */
div {
  display: flex;
  flex-direction: column-reverse;
  height: 5.5rem;
  overflow-y: auto;
  contain: strict;
}

pre {
  white-space: pre-wrap;
}
</style>

<svelte:options css="injected" />

<script lang="ts">
// The heading of the Code panel: a function's name, and its file as a link to the source page.
import type { Snippet } from 'svelte';
import { sourceUrl } from '../../../kit/page/source-url.ts';
import type { SymbolName } from '../../../kit/play/breakpoint.ts';

let { name, children }: { name: SymbolName | undefined; children?: Snippet } = $props();
</script>

<p class="function">
  {#if name}
    <b translate="no">{name.symbol}</b>
    {@render children?.()}
    <!-- A new tab, because leaving the page would discard the run and the edit. -->
    <a class="ui-mono" href={sourceUrl(name)} target="_blank" translate="no">{name.path}</a>
  {:else}
    The engine’s source
  {/if}
</p>

<style>
.function {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-content: center;
  align-items: baseline;
  min-height: 3.125rem;
  padding-inline: var(--figure-pad) var(--heading-end, var(--figure-pad));
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}

b {
  font-family: var(--font-mono);
}

a {
  color: var(--ink-soft);
}

a[href]:hover {
  color: var(--accent);
}
</style>

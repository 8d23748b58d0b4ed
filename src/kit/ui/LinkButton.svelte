<script lang="ts">
// A button for a secondary command, styled as a link.
import type { HTMLButtonAttributes } from 'svelte/elements';

let { children, ...attributes }: HTMLButtonAttributes = $props();
</script>

<button type="button" {...attributes} class={['ui-pressable', attributes.class]}>
  {@render children?.()}
</button>

<style>
button {
  min-height: var(--target);
  color: var(--accent);
  text-decoration: underline;
  text-underline-offset: 0.2em;
}
</style>

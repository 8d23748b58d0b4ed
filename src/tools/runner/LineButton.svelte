<script lang="ts">
// A button that shows a line number and selects that line in the editor.
import LinkButton from '../../kit/ui/LinkButton.svelte';

let { line, onselect }: { line: number | undefined; onselect: (line: number) => void } = $props();
</script>

{#if line !== undefined}
  <LinkButton style="min-height: 1.5rem" onclick={() => onselect(line)}>line {line}</LinkButton>
{/if}

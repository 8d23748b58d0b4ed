<script lang="ts">
// A button that shows a line number and selects that line in the editor.
let { line, onselect }: { line: number | undefined; onselect: (line: number) => void } = $props();
</script>

{#if line !== undefined}<button type="button" onclick={() => onselect(line)}>
    line {line}
  </button>{/if}

<style>
button {
  min-height: 1.5rem;
  padding: 0 var(--space-1);
  background: none;
  border: 0;
  font: inherit;
  color: var(--accent);
  text-decoration: underline;
  text-underline-offset: 0.2em;
  cursor: pointer;
}
</style>

<script lang="ts">
// Hints that are revealed one at a time, and then a solution. The reader's progress records how
// many have been opened.
import type { Snippet } from 'svelte';
import type { Caption } from '../text/caption.ts';
import Prose from '../ui/Prose.svelte';
import { progress } from './progress-store.svelte.ts';

interface Props {
  /** The progress key. */
  id: string;
  hints: readonly (Caption | string)[];
  solution?: Snippet | undefined;
}
let { id, hints, solution }: Props = $props();

/** Number of hints revealed. The next hint is shown collapsed below them. */
const reached = $derived(Math.min(progress.of(id).hints, hints.length));

function opened(event: Event, count: number): void {
  if ((event.currentTarget as HTMLDetailsElement).open) progress.openHints(id, count);
}
</script>

{#each hints.slice(0, reached + 1) as hint, index (index)}
  <details class="hint" ontoggle={(event) => opened(event, index + 1)}>
    <summary><Prose text="Hint {index + 1} of {hints.length}" /></summary>
    <p><Prose text={hint} /></p>
  </details>
{/each}
{#if solution && reached === hints.length}
  <details class="hint">
    <summary>Show a solution</summary>
    {@render solution()}
  </details>
{/if}

<style>
.hint :global(p) {
  margin: 0;
  padding-bottom: var(--space-3);
}
</style>

<script lang="ts">
// The frame of the index advice, which stands out while the planner has an index to suggest.
import { suggestionsOf } from '../advice.ts';
import type { Tuning } from '../events.ts';
import Advice from './Advice.svelte';
import Panel from './Panel.svelte';

interface Props {
  tuning: Tuning | undefined;
  isBusy: boolean;
  ontry: (text: string) => void;
}
let { tuning, isBusy, ontry }: Props = $props();

const isMissing = $derived(suggestionsOf(tuning).length > 0);
</script>

<div class:missing={isMissing}>
  <Panel title="Index advice" note={isMissing ? 'An index is missing' : ''} isUrgent>
    {#if tuning}
      <Advice {tuning} {isBusy} {ontry} />
    {:else}
      Run a query. If an index is missing, this panel names it, and one press compares the keys read
      with and without it.
    {/if}
  </Panel>
</div>

<style>
div {
  min-width: 0;
  border-radius: var(--radius);
}

.missing {
  background: var(--accent-wash);
  outline: 2px solid var(--accent);
  outline-offset: 6px;
  box-shadow: 0 0 0 6px var(--accent-wash);
}
</style>

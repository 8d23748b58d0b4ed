<script lang="ts">
// Shows an invariant violation, with a button for each event that demonstrates it.

import { withLetters } from '../../../kit/events/violation-text.ts';
import type { ViolationView } from '../projection/state.ts';

interface Props {
  violation: ViolationView;
  /** Seeks to the event with this index. */
  onshow: (entry: number) => void;
}
let { violation, onshow }: Props = $props();
</script>

<div class="violation ui-stack" role="status">
  <p><b>Violation of <i>{violation.invariant}</i>:</b> {withLetters(violation.message)}.</p>
  {#if violation.entries.length > 0}
    <div class="ui-row">
      {#each violation.entries as entry, i (entry)}
        <button class="action" type="button" onclick={() => onshow(entry)}>
          Event {i + 1} of {violation.entries.length}
        </button>
      {/each}
    </div>
  {/if}
</div>

<style>
.violation {
  margin-block-end: var(--space-2);
  padding: var(--space-3);
  border: 1px solid var(--c-corrupt);
  border-inline-start-width: 4px;
}
</style>

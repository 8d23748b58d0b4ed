<script lang="ts">
// The commit records that a statement appended to the replicated log, and the last one's writes.
import { counted } from '../../../kit/text/format.ts';
import type { LogRecord } from '../events.ts';

let { records }: { records: readonly LogRecord[] } = $props();

const last = $derived(records.at(-1));
</script>

{#if last}
  <div class="records" role="img" aria-label={counted(records.length, 'commit record')}>
    {#each records as { sizeBytes, isConflict }, index (index)}
      <span class={{ aborted: isConflict }} style:flex-grow={sizeBytes}></span>
    {/each}
  </div>
  {#if records.length > 1}{records.length} commit records. The last has{:else}One commit record with{/if}
  {counted(last.writeCount, 'write')}{last.isConflict ? ', not applied because of a conflict' : ''}:
  <span class="writes ui-break">
    {last.writes.join(', ')}{last.writeCount > last.writes.length ? ', …' : ''}
  </span>
{:else}
  Nothing logged.
{/if}

<style>
.records {
  display: flex;
  gap: 2px;
  height: 0.875rem;
  margin-block-end: var(--space-1);
  overflow: hidden;
}

.records span {
  min-width: 3px;
  background: var(--c-durable);
}

.records .aborted {
  background: none;
  border: var(--stroke) dashed var(--wrong);
}

.writes {
  color: var(--ink-soft);
  font: var(--text-min) var(--font-mono);
}
</style>

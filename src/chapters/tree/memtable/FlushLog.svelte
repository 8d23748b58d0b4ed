<script lang="ts">
// One or more logs of the memtable figure. The oldest records are only counted if they do not fit.
import Log from '../../../kit/draw/Log.svelte';
import { capitalize } from '../../../kit/ui/format.ts';
import type { LogContents } from './projection.ts';
import { keyText, logsText } from './words.ts';

interface Props {
  logs: readonly LogContents[];
  part: string;
  widthPx: number;
  /** The progress of the deletion, from 0 to 1. */
  deleted: number;
}
let { logs, part, widthPx, deleted }: Props = $props();

const NAME_PX = 50;
const RECORD_PX = 38;

const records = $derived(logs.flatMap((log) => log.records));
const shown = $derived(deleted < 1 ? records.slice(-(widthPx - NAME_PX) / RECORD_PX) : []);
</script>

<div class={{ deleted: deleted === 1 }}>
  <Log name={capitalize(logsText(logs))} {part}>
    <p class="ui-cells">
      {#if shown.length < records.length}
        <span class="ui-note">{deleted < 1 ? `+${records.length - shown.length}` : 'deleted'}</span>
      {/if}
      {#each shown as record, nth (nth)}
        <span class="ui-cell" style:opacity={nth + 1 - deleted * shown.length}>
          <b>{keyText(record)}</b><span>{record.value ?? 'deleted'}</span>
        </span>
      {/each}
    </p>
  </Log>
</div>

<style>
div,
div > :global(.log) {
  --log-height: 0;
  height: 100%;
  padding-block: 0;
}

.deleted > :global(.log) {
  background: none;
  border: var(--stroke) dashed var(--c-lost);
}

p {
  flex-wrap: nowrap;
  align-items: center;
}

/* The longest records shrink first. */
.ui-cell {
  flex: 1;
  min-width: 0;
  max-width: max-content;
  padding-inline: clamp(1px, 5cqw - 14px, 3px);
  line-height: 1.1;

  @container (width >= 30rem) {
    display: flex;
    gap: 1ch;
    align-items: center;
    padding-inline: var(--space-1);
  }
}
</style>

<script lang="ts">
// One or more logs of the memtable figure. The oldest records are only counted if they do not fit.
import Log from '../../../kit/draw/Log.svelte';
import { capitalize } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Row } from '../../../systems/store/tables.ts';
import type { LogContents } from './projection.ts';
import { logsText } from './words.ts';

interface Props {
  logs: readonly LogContents[];
  part: string;
  widthPx: number;
  /** The progress of the deletion, from 0 to 1. */
  deleted: number;
  /** The sequence numbers of the records that recovery has replayed. */
  replayed: readonly number[];
}
let { logs, part, widthPx, deleted, replayed }: Props = $props();

const NAME_PX = 50;
const RECORD_PX = 38;

const records = $derived(logs.flatMap((log) => log.records));
const shown = $derived(deleted < 1 ? records.slice(-(widthPx - NAME_PX) / RECORD_PX) : []);
const counted = $derived(records.slice(0, records.length - shown.length));
const partOf = ({ sequence }: Row) => `record-${sequence}`;
</script>

<div class={{ deleted: deleted === 1 }}>
  <Log name={capitalize(logsText(logs))} {part}>
    <p class="ui-cells">
      {#if counted.length > 0}
        <span class="ui-note" data-part={counted.map(partOf).join(' ')}>
          {deleted < 1 ? `+${counted.length}` : 'deleted'}
        </span>
      {/if}
      {#each shown as entry, nth (entry.sequence)}
        <Card
          {entry}
          part={partOf(entry)}
          data-checked={replayed.includes(entry.sequence) ? '' : undefined}
          style="opacity: {nth + 1 - deleted * shown.length}"
        />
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
  border: var(--stroke) dotted var(--c-lost);
}

p {
  --card-height: calc(var(--file) - 5px);
  --card-width: 11.5cqw;
  --card-text: var(--text-min);
  flex-wrap: nowrap;
  align-items: center;
}
</style>

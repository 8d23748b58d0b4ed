<script lang="ts">
// Draws a log as a row of records, which wraps on a phone.
import { type LogRecord, layoutLog } from './log-row.ts';

interface Props {
  records: readonly LogRecord[];
  /** The accessible name, usually the file name. */
  label: string;
  /** Key of the record that the current event refers to. */
  current?: string | undefined;
  onselect: (record: LogRecord) => void;
}
let { records, label, current, onselect }: Props = $props();

const boxes = $derived(layoutLog(records));
</script>

<ol class="log ui-mono ui-list" aria-label="Records of {label}">
  {#each boxes as box (box.key)}
    {const title = $derived(`${box.concept}: bytes ${box.offset} to ${box.offset + box.size - 1}`)}
    <li style:--grow={box.grow}>
      <button type="button" class="record ui-pressable" {title} onclick={() => onselect(box)}>
        <span
          class="shape box"
          data-concept={box.concept}
          data-current={box.key === current ? '' : undefined}
        >
          <span>{box.label}</span>
        </span>
      </button>
      <span class="offset ui-small">{box.offset}</span>
    </li>
  {/each}
</ol>

<style>
.log {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-1);
}

li {
  flex: var(--grow) 1 4.5rem;
  max-width: 14rem;
}

.record {
  display: block;
  width: 100%;
}

.box {
  display: grid;
  place-items: center;
  min-height: var(--target);
  overflow: hidden;
  font-weight: 600;
  white-space: nowrap;
}

.box[data-current] {
  overflow: visible;
}

.box[data-concept='lost'] span {
  padding-inline: 0.4em;
  background: var(--surface);
  text-decoration: line-through;
}

/* Five records per row. Records in a partial last row keep the same width. */
@container figure (width < 40rem) {
  li {
    flex: 0 0 calc((100% - 4 * var(--space-1)) / 5);
  }
}
</style>

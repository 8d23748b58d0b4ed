<script lang="ts">
// Draws a log as a row of records, which wraps on a phone.
import { type LogRecord, layoutLog } from './log-row.ts';

interface Props {
  records: readonly LogRecord[];
  /** The accessible name, usually the file name. */
  label: string;
  /** Key of the record that the current event refers to. */
  current?: string | undefined;
  /** If set, the records are buttons. */
  onselect?: (record: LogRecord) => void;
}
let { records, label, current, onselect }: Props = $props();

const boxes = $derived(layoutLog(records));
</script>

{#snippet record(box: LogRecord)}
  <span
    class="shape box"
    data-concept={box.concept}
    data-current={box.key === current ? '' : undefined}
  >
    <span>{box.label}</span>
  </span>
{/snippet}

<ol class="log" aria-label="Records of {label}">
  {#each boxes as box (box.key)}
    {@const title = `${box.concept}: bytes ${box.offset} to ${box.offset + box.size - 1}`}
    <li style:--grow={box.grow}>
      {#if onselect}
        <button type="button" class="record" {title} onclick={() => onselect(box)}>
          {@render record(box)}
        </button>
      {:else}
        <div class="record" {title}>{@render record(box)}</div>
      {/if}
      <span class="offset">{box.offset}</span>
    </li>
  {:else}
    <li class="empty">The log is empty.</li>
  {/each}
</ol>

<style>
.log {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-1);
  margin: 0;
  padding: 0;
  list-style: none;
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

li {
  flex: var(--grow) 1 4.5rem;
  max-width: 14rem;
  margin: 0;
}

.record {
  display: block;
  width: 100%;
  padding: 0;
  background: none;
  border: 0;
  font: inherit;
  color: inherit;
}

button.record {
  cursor: pointer;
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

.offset {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.empty {
  max-width: none;
  font-family: var(--font-ui);
  color: var(--ink-soft);
}

/* Five records per row. Records in a partial last row keep the same width. */
@container figure (width < 40rem) {
  li:not(.empty) {
    flex: 0 0 calc((100% - 4 * var(--space-1)) / 5);
  }
}
</style>

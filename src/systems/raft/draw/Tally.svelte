<script lang="ts">
// Progress toward a majority: one slot for each server needed, filled as the servers are counted.
import { letterOf } from '../../../kit/text/nodes.ts';

interface Props {
  label: string;
  counted: readonly number[];
  needed: number;
  /** The size of the set, for a figure with sets of different sizes. */
  total?: number;
  /** The name by which a step highlights the tally. */
  part?: string;
}
let { label, counted, needed, total, part = 'tally' }: Props = $props();

const missing = $derived(Math.max(0, needed - counted.length));
const reached = $derived(total ? `majority of ${total}` : 'majority');
</script>

<p class="tally" data-part={part} data-reached={missing === 0 ? '' : undefined}>
  <b>{label}</b>
  <span class="slots">
    {#each counted as id (id)}<span class="node" data-node={id}>{letterOf(id)}</span>{/each}
    {#each { length: missing }}<span class="slot"></span>{/each}
  </span>
  <span class="count">{missing === 0 ? reached : `has ${counted.length}, needs ${needed}`}</span>
</p>

<style>
.tally {
  display: flex;
  gap: clamp(4px, 2cqw - 2px, 8px);
  align-items: center;
  max-width: 28rem;
  height: 1.875rem;
  margin: 0 auto;
  padding-inline: clamp(4px, 2cqw - 2px, 8px);
  background: var(--band);
  border-inline-start: 4px solid var(--tally, transparent);
  font-size: var(--text-label);
  white-space: nowrap;
}

b {
  overflow: hidden;
  text-overflow: ellipsis;
}

.slots {
  display: flex;
  gap: 2px;
}

.node,
.slot {
  width: 1.6em;
  height: 1.6em;
  font-size: 1em;
}

.slot {
  border: 1.5px dashed var(--ink-soft);
  border-radius: 50%;
}

.count {
  margin-inline-start: auto;
}

[data-reached] .count {
  font-weight: 700;
}

@container figure (width >= 40rem) {
  .tally {
    height: 2.5rem;
    font-size: var(--text-ui);
  }
}
</style>

<script lang="ts">
// The matching entries of an index, with one cell for each: hollow if the planner only expects it,
// and solid if it exists. The cells form one path, because a thousand elements are slow to update.
import { entriesText } from './scenario.ts';

interface Props {
  kind: 'estimated' | 'actual';
  index: string;
  count: number;
  /** The number of entries that the query has read. */
  read?: number | undefined;
  /** The number of cells to leave room for. */
  capacity: number;
}
let { kind, index, count, read = 0, capacity }: Props = $props();

const COLUMNS = 40;
const LABELS = { estimated: 'Planner expects', actual: 'Index holds' };

const lines = $derived(Math.ceil(capacity / COLUMNS));

function cells(length: number): string {
  const cell = (at: number) => `M${at % COLUMNS} ${Math.floor(at / COLUMNS)}h.7v.7h-.7z`;
  return Array.from({ length }, (_, at) => cell(at)).join('');
}
</script>

<div data-part="{kind}-{index}">
  <p><span class="ui-note">{LABELS[kind]}</span> <b>{entriesText(count)}</b></p>
  <svg
    viewBox="0 0 {COLUMNS} {lines}"
    preserveAspectRatio="none"
    style:--lines={lines}
    aria-hidden="true"
  >
    <path class={kind} d={cells(count)} />
    <path class="read" d={cells(read)} />
  </svg>
</div>

<style>
div {
  padding: 0 var(--space-1) var(--space-1);
}

svg {
  display: block;
  width: 100%;
  height: calc(var(--lines) * clamp(0.4rem, 1cqw, 0.55rem));
  overflow: visible;
}

.estimated {
  fill: none;
  stroke: var(--ink-soft);
}

.actual {
  fill: var(--c-durable);
  stroke: var(--c-durable);
}

.read {
  fill: var(--c-current);
  stroke: var(--c-current);
}

@container figure (width < 36rem) {
  b {
    display: block;
    line-height: 1.2;
  }
}
</style>

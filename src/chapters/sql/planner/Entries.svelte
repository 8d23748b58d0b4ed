<script lang="ts">
// The matching entries of an index, with one cell for each: hollow if the planner only expects it,
// and solid if it exists. The cells form one path, because a thousand elements are slow to update.
import { type CellKind, sampleOf } from './flights.ts';
import { entriesText, type StaleState } from './scenario.ts';
import type { IndexName } from './world.ts';

interface Props {
  kind: CellKind;
  index: IndexName;
  state: StaleState;
  /** The state once the cells in flight have arrived. All cells shrink together, so that it fits. */
  now: StaleState;
}
let { kind, index, state, now }: Props = $props();

const count = $derived(state[kind][index]);
const read = $derived(kind === 'actual' && state.scan?.index === index ? state.scan.entries : 0);

const LABELS = { estimated: 'Planner expects', actual: 'Actually matching' };
const [COLUMNS_MIN, COLUMNS_MAX] = [13, 50];
/** The height of each index, in lines of the smallest cells. */
const LINES = { by_customer: 3, by_status: 21 };

const fitting = $derived(
  Math.ceil(Math.sqrt((now.actual.by_status * COLUMNS_MAX) / LINES.by_status)),
);
const columns = $derived(Math.min(Math.max(fitting, COLUMNS_MIN), COLUMNS_MAX));

const cell = (at: number): string => `M${at % columns} ${Math.floor(at / columns)}h.75v.75h-.75z`;
const cells = (length: number): string => Array.from({ length }, (_, at) => cell(at)).join('');
</script>

<div data-part="{kind}-{index}">
  <p><span class="ui-note">{LABELS[kind]}</span> <b>{entriesText(count)}</b></p>
  <svg
    viewBox="0 0 {columns} {(LINES[index] * columns) / COLUMNS_MAX}"
    preserveAspectRatio="none"
    style:--lines={LINES[index]}
    aria-hidden="true"
  >
    <path class={kind} d={cells(count)} />
    <path class="read" d={cells(read)} />
    {#each sampleOf(now[kind][index]) as at (at)}
      <path data-part="{kind}-{index}-{at}" d={cell(at)} fill="none" />
    {/each}
  </svg>
</div>

<style>
div {
  padding: 0 var(--space-1) var(--space-1);
}

svg {
  display: block;
  width: 100%;
  height: calc(
    var(--lines) * clamp(0.2rem, min(0.9cqw, (var(--stage-room, 24rem) - 15.9rem) / 24), 0.5rem)
  );
  margin-block-start: 2px;
  overflow: visible;
}

.estimated {
  fill: none;
  stroke: var(--ink-soft);
}

.actual {
  fill: var(--c-durable);
}

.read {
  fill: var(--c-current);
}

@container figure (width < 36rem) {
  b {
    display: block;
    line-height: 1.2;
  }
}
</style>

<script lang="ts">
// Mark: the keys of one table or index, in key order, with the ranges that a statement read.
//
//     index (status, day)                         3 keys read
//      1  4  6 [ 2  3  5 ] 1  1  2  6      a frame is a range read, including its gaps
//     └─ new ─┘└─ paid ──┘└── sent ──┘
import type { KeyRange, ShownKey } from './events.ts';
import { groupsOf, type Stretch, stretchesOf } from './key-strip.ts';

/** A longer strip is drawn as one bar, without a cell for each key. */
const CELLS_MAX = 120;

interface Props {
  label: string;
  /** Shown opposite the label, such as "3 keys read". */
  note?: string | undefined;
  /** Every key of the table or index, in order. */
  keys: readonly ShownKey[];
  /** The ranges of this table or index that were read. */
  reads?: readonly KeyRange[];
  /** `match` is a key whose row is returned, and `conflict` one that aborts a transaction. */
  stateOf?: ((key: ShownKey) => 'match' | 'written' | 'conflict' | undefined) | undefined;
  /** The text in a cell. On a phone, 18 cells fit two characters each. */
  cellLabel?: ((key: ShownKey) => string) | undefined;
  /** Adjacent keys with the same label share a bracket below the strip. */
  groupLabel?: ((key: ShownKey) => string) | undefined;
  /** Draws the last key on the left, as a list that is sorted newest first. */
  isReversed?: boolean;
}
let {
  label,
  note,
  keys,
  reads = [],
  stateOf,
  cellLabel,
  groupLabel,
  isReversed = false,
}: Props = $props();

const stretches = $derived(stretchesOf(keys, reads));
const groups = $derived(groupLabel ? groupsOf(keys, groupLabel) : []);
const coveredCount = $derived(stretches.reduce((sum, { first, end }) => sum + end - first, 0));

const percent = (count: number) => `${(100 * count) / Math.max(keys.length, 1)}%`;
const isRead = (index: number) => stretches.some(({ first, end }) => first <= index && index < end);
const width = ({ first, end }: Stretch) => percent(end - first);
</script>

<div class="key-strip" data-strip={label}>
  <div class="head">
    <span class="label">{label}</span>
    {#if note}<span class="note" class:active={reads.length > 0}>{note}</span>{/if}
  </div>
  <div
    class:reversed={isReversed}
    role="img"
    aria-label="{keys.length} keys, of which {coveredCount} are in a range that was read"
  >
    <div
      class="cells"
      class:bar={keys.length > CELLS_MAX}
      class:dense={keys.length > CELLS_MAX / 3}
    >
      {#if keys.length <= CELLS_MAX}
        {#each keys as key, index (key.hex)}
          <span class="cell" class:read={isRead(index)} data-state={stateOf?.(key)}>
            {cellLabel?.(key) ?? ''}
          </span>
        {/each}
      {/if}
      {#each stretches as stretch (stretch.first)}
        <span
          class="range"
          style:inset-inline-start={percent(stretch.first)}
          style:width={width(stretch)}
        ></span>
      {/each}
    </div>
    {#if groupLabel}
      <div class="groups">
        {#each groups as group (group.first)}
          <span style:width={width(group)}>{group.label}</span>
        {/each}
      </div>
    {/if}
  </div>
</div>

<style>
.key-strip {
  font-family: var(--font-ui);
}

.head {
  display: flex;
  gap: var(--space-2);
  justify-content: space-between;
  margin-block-end: 3px;
  font-size: var(--text-label);
  line-height: 1.3;
}

.label {
  font-weight: 600;
}

.note {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}

.note.active {
  color: var(--accent);
  font-weight: 600;
}

.reversed {
  direction: rtl;
}

.cells {
  position: relative;
  display: flex;
  height: var(--strip-height, 2.25rem);
}

.bar {
  background: repeating-linear-gradient(to right, var(--line) 0 1px, var(--band) 1px 3px);
}

.cell {
  display: grid;
  flex: 1 1 0;
  place-content: center;
  min-width: 0;
  background: var(--band);
  box-shadow: inset 0 0 0 1px var(--surface);
  color: var(--ink-soft);
  font: var(--text-label) / 1 var(--font-mono);
}

.dense .cell {
  box-shadow: inset -1px 0 0 var(--surface);
}

.cell.read {
  background: var(--accent-wash);
  color: var(--ink);
}

.cell[data-state] {
  background: var(--tone);
  color: var(--on-solid);
  font-weight: 700;
}

.cell[data-state='match'] {
  --tone: var(--right);
}

.cell[data-state='written'] {
  --tone: var(--c-durable);
  border-radius: 0.6rem 0.6rem 0 0;
}

.cell[data-state='conflict'] {
  --tone: var(--wrong);
  border-radius: 0.6rem;
}

.range {
  position: absolute;
  inset-block: 0;
  min-width: 1px;
  outline: 2px solid var(--c-current);
  outline-offset: -1px;
}

.bar .range {
  background: color-mix(in srgb, var(--c-current) 35%, transparent);
}

.groups {
  display: flex;
  margin-block-start: 4px;
}

.groups span {
  overflow: hidden;
  background: linear-gradient(var(--line-strong), var(--line-strong)) top / calc(100% - 6px) 1.5px
    no-repeat;
  color: var(--ink-soft);
  font-size: var(--text-label);
  line-height: 1.4;
  text-align: center;
  white-space: nowrap;
}

@container figure (width < 40rem) {
  .cells {
    height: var(--strip-height, 1.625rem);
  }

  .cell {
    font-size: var(--text-min);
    letter-spacing: -0.06em;
  }
}
</style>

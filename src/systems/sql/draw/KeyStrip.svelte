<script lang="ts">
// The keys of a table in one line, with a frame around each range that a statement read.
import './key-states.css';
import Table from '../../../kit/draw/Table.svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import type { ShownKey } from '../events.ts';
import { covers, type Stretch } from './key-strip.ts';
import type { KeyState } from './row-list.ts';

/** A longer strip is drawn as one bar, without a cell for each key. */
const CELLS_MAX = 24;

interface Props {
  name: string;
  note?: string | undefined;
  /** Its cells are named `PART-LABEL`, and its frames `PART-frame`. */
  part?: string;
  /** Every key of the table, in order. */
  keys: readonly ShownKey[];
  /** The keys that were read. A frame can end inside a cell. */
  stretches: readonly Stretch[];
  stateOf: (key: ShownKey, isRead: boolean) => KeyState | undefined;
  /** The text in a cell. On a phone, 18 cells fit two characters each. */
  cellLabel: (key: ShownKey) => string;
  /** Draws the last key on the left, as a list that is sorted newest first. */
  isReversed?: boolean;
  /** The number of cells that fit, if it is more than there are keys. */
  slots?: number;
  /** Returns the width of a cell, from 0 to 1, while its key is inserted or deleted. */
  widthOf?: (key: ShownKey) => number;
}
let { name, note, part, keys, stretches, stateOf, cellLabel, ...layout }: Props = $props();

const { isReversed, widthOf } = $derived(layout);
const slots = $derived(Math.max(layout.slots ?? 0, keys.length));
/** The empty slots that precede the first key. */
const spare = $derived(isReversed ? slots - keys.length : 0);
const readCount = $derived(stretches.reduce((sum, { first, end }) => sum + end - first, 0));
const isDense = $derived(keys.length > CELLS_MAX);
</script>

<Table {name} {note} {part}>
  <div
    class={['strip', { dense: isDense }]}
    dir={isReversed ? 'rtl' : undefined}
    role="img"
    aria-label="{keys.length} keys, of which {Math.floor(readCount)} are in a range that was read"
  >
    {#each isDense ? [] : keys as key, position (key.hex)}
      {const isRead = $derived(covers(stretches, position))}
      <span
        class="ui-center"
        data-key-state={stateOf(key, isRead) ?? (isRead ? 'read' : undefined)}
        data-part="{part}-{cellLabel(key)}"
        style:width={cssPercent(widthOf?.(key) ?? 1, slots)}
      >
        {cellLabel(key)}
      </span>
    {/each}
    {#each stretches as { first, end } (end)}
      <i
        class="ui-extent"
        data-part="{part}-frame"
        style:inset-inline-start="min({cssPercent(spare + first, slots)}, 100% - 3px)"
        style:width={cssPercent(end - first, slots)}
      ></i>
    {/each}
  </div>
</Table>

<style>
.strip {
  position: relative;
  display: flex;
  justify-content: left;
  height: clamp(1.625rem, 4cqw, 2.25rem);
  font: clamp(var(--text-min), 2cqw, var(--text-label)) / 1 var(--font-mono);
  letter-spacing: -0.06em;
}

span {
  overflow: hidden;
  background: var(--fill, var(--band));
  box-shadow: inset -1px 0 0 var(--surface);
}

i {
  min-width: 3px;
  outline: 2px solid var(--c-current);
  outline-offset: -1px;
}

.dense {
  background: repeating-linear-gradient(to right, var(--line) 0 1px, var(--band) 1px 3px);
}

.dense i {
  background: var(--c-current);
}
</style>

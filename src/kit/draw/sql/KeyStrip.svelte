<script lang="ts">
// The keys of a table in one line, with a frame around each range that a statement read.
import './key-states.css';
import { cssPercent } from '../../ui/format.ts';
import type { KeyRange, ShownKey } from '../../worlds/sql/events.ts';
import Table from '../Table.svelte';
import { covers, stretchesOf } from './key-strip.ts';
import type { KeyState } from './row-list.ts';

/** A longer strip is drawn as one bar, without a cell for each key. */
const CELLS_MAX = 24;

interface Props {
  name: string;
  note?: string | undefined;
  part?: string;
  /** Every key of the table, in order. */
  keys: readonly ShownKey[];
  reads: readonly KeyRange[];
  stateOf: (key: ShownKey) => KeyState | undefined;
  /** The text in a cell. On a phone, 18 cells fit two characters each. */
  cellLabel: (key: ShownKey) => string;
  /** Draws the last key on the left, as a list that is sorted newest first. */
  isReversed?: boolean;
}
let { name, note, part, keys, reads, stateOf, cellLabel, isReversed = false }: Props = $props();

const stretches = $derived(stretchesOf(keys, reads));
const readCount = $derived(stretches.reduce((sum, { first, end }) => sum + end - first, 0));
const isDense = $derived(keys.length > CELLS_MAX);
</script>

<Table {name} {note} {part}>
  <div
    class={['strip', { dense: isDense }]}
    dir={isReversed ? 'rtl' : undefined}
    role="img"
    aria-label="{keys.length} keys, of which {readCount} are in a range that was read"
  >
    {#each isDense ? [] : keys as key, position (key.hex)}
      <span
        class="ui-center"
        data-key-state={stateOf(key) ?? (covers(stretches, position) ? 'read' : undefined)}
      >
        {cellLabel(key)}
      </span>
    {/each}
    {#each stretches as { first, end } (first)}
      <i
        class="ui-extent"
        style:inset-inline-start="min({cssPercent(first, keys.length)}, 100% - 3px)"
        style:width={cssPercent(end - first, keys.length)}
      ></i>
    {/each}
  </div>
</Table>

<style>
.strip {
  position: relative;
  display: flex;
  height: clamp(1.625rem, 4cqw, 2.25rem);
  font: clamp(var(--text-min), 2cqw, var(--text-label)) / 1 var(--font-mono);
  letter-spacing: -0.06em;
}

span {
  flex: 1 1 0;
  min-width: 0;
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

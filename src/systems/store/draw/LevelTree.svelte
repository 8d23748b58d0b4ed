<script lang="ts">
// Draws the levels of an LSM tree, with each table as a box spanning its key range. A compaction's
// inputs are hatched, and its outputs are hollow until the manifest lists them. A step highlights a
// box as `table-7`.
import { cssPercent, sizeText } from '../../../kit/text/format.ts';
import type { LevelsState } from '../projections/levels.ts';
import { layoutLevels, type PlaceOfKey, type TableBox } from './level-tree.ts';

interface Props {
  state: LevelsState;
  place: PlaceOfKey;
  /** Levels down to this one are drawn even if empty. */
  deepest?: number;
  level0Rows?: number;
  /** The second row of a deeper level is for pending tables. */
  levelRows?: 1 | 2;
  /** The selected tables. The boxes are buttons only if `onpick` is set. */
  picked?: readonly number[];
  onpick?: ((table: number) => void) | undefined;
  /** Numbers of the tables that the current event refers to. */
  current?: readonly number[];
  /** Uses compact boxes, and omits the axis. */
  slim?: boolean;
}
let {
  state,
  place,
  deepest = 2,
  level0Rows = 4,
  levelRows = 2,
  picked = [],
  onpick,
  current = [],
  slim = false,
}: Props = $props();

/** Minimum width that keeps a table visible and clickable. */
const WIDTH_MIN = 0.02;

const { lanes, boxes } = $derived(layoutLevels(state, deepest, level0Rows, levelRows));

const titleOf = ({ number, level, entries, size, smallestKey, largestKey }: TableBox) =>
  `table ${number}: level ${level}, ${entries} entries, ${size} bytes, from ${smallestKey} to ${largestKey}`;
</script>

{#if !slim}
  <p class="axis ui-note">← key range →</p>
{/if}
<div class="levels" data-slim={slim ? '' : undefined}>
  {#each lanes as { level, rows: span, bytes } (level)}
    <p class="level" style:--span={span}>
      <b>level {level}</b>
      <span class="ui-note">{sizeText(bytes)}</span>
    </p>
  {/each}
  <div class="keys">
    {#each boxes as box (box.number)}
      {const left = $derived(Math.min(place(box.smallestKey), 1 - WIDTH_MIN))}
      <svelte:element
        this={onpick ? 'button' : 'div'}
        class="shape box"
        type={onpick && 'button'}
        role={onpick ? undefined : 'img'}
        title={titleOf(box)}
        aria-label={titleOf(box)}
        aria-pressed={onpick && picked.includes(box.number)}
        onclick={() => onpick?.(box.number)}
        data-concept="durable"
        data-role={box.role}
        data-part="table-{box.number}"
        data-current={current.includes(box.number) ? '' : undefined}
        data-digits={String(box.number).length}
        data-moves
        style:left={cssPercent(left)}
        style:width={cssPercent(Math.max(place(box.largestKey) - left, WIDTH_MIN))}
        style:--row={box.row}
      >
        <span><span class="noun">{'table '}</span>{box.number}</span>
      </svelte:element>
    {/each}
  </div>
</div>

<style>
.levels {
  --box: 1.75rem;
  --pitch: calc(var(--box) + 4px);
  position: relative;
  font-size: var(--text-min);
  line-height: 1.2;
}

[data-slim] {
  --box: 1.1rem;
}

.axis {
  margin-inline-start: var(--label-width, 4rem);
  font-size: var(--text-min);
  line-height: 1.2;
  text-align: center;
  border-inline: 1px solid var(--line-strong);
}

.level {
  display: flex;
  flex-wrap: wrap;
  gap: 0 0.4em;
  align-content: end;
  height: calc(var(--span) * var(--pitch));
  padding: 0 calc(100% - var(--label-width, 4rem) + 6px) 2px 0;
  border-block-end: 1px solid var(--line-strong);
  white-space: nowrap;
}

.keys {
  position: absolute;
  inset: 0 0 0 var(--label-width, 4rem);
}

.box {
  position: absolute;
  transform: translateY(calc(var(--row) * var(--pitch)));
  top: 3px;
  display: grid;
  place-items: center start;
  height: calc(var(--pitch) - 5px);
  padding: 0;
  container: table / inline-size;
  box-shadow: 0 0 0 1px var(--surface);
  font-weight: 600;
  white-space: nowrap;
}

.box > span {
  padding-inline: min(0.4em, 8cqw);
}

button.box {
  cursor: pointer;
}

.box[data-role='input'] {
  background-image: repeating-linear-gradient(
    -45deg,
    transparent 0 5px,
    color-mix(in srgb, var(--surface) 45%, transparent) 5px 7px
  );
}

[data-role='input'] > span {
  background: var(--tone);
}

.box[data-role='pending'] {
  background: var(--wash);
  color: var(--ink);
}

[aria-pressed='true'] {
  outline: 3px solid var(--ink);
  outline-offset: -3px;
}

@container table (width < 4.5rem) {
  .noun {
    display: none;
  }
}

/* Hide a number that does not fit, because a truncated one would name another table. */
@container table (width < 1.4ch) {
  span {
    display: none;
  }
}

@container table (width < 3ch) {
  .box:not([data-digits='1']) span {
    display: none;
  }
}
</style>

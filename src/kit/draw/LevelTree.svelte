<script lang="ts">
// Draws the levels of an LSM tree, with each table as a box spanning its key range. A compaction's
// inputs are hatched, and its outputs are dashed until they are installed. A step highlights a box
// as `table-7`. Set `--levels-height` on an ancestor to fit any number of rows into that height.
import { cssPercent, sizeText } from '../ui/format.ts';
import type { LevelsState, LevelTable } from '../worlds/projections/levels.ts';
import { layoutLevels, type PlaceOfKey, type TableBox } from './level-tree.ts';

interface Props {
  state: LevelsState;
  place: PlaceOfKey;
  /** Levels down to this one are drawn even if empty. */
  deepest?: number;
  /** Replaces `deepest` with a list of levels. */
  shown?: readonly number[] | undefined;
  level0Rows?: number;
  /** The second row of a deeper level is for pending tables. */
  levelRows?: 1 | 2;
  /** Returns a level's target size, if known. */
  targetBytes?: (level: number) => number | undefined;
  /** Gives each level a bar for its size, which this many bytes fill, inside its target's outline. */
  bytesMax?: number;
  /** The selected tables. The boxes are buttons only if `onpick` is set. */
  picked?: readonly number[];
  onpick?: ((table: number) => void) | undefined;
  /** Numbers of the tables that the current event refers to. */
  current?: readonly number[];
  /** The inputs of the current compaction that are replaced but not yet deleted. */
  replaced?: readonly LevelTable[];
  /** Uses compact boxes, and omits the axis. */
  slim?: boolean;
}
let {
  state,
  place,
  deepest = 2,
  shown,
  level0Rows = 4,
  levelRows = 2,
  targetBytes,
  bytesMax,
  picked = [],
  onpick,
  current = [],
  replaced = [],
  slim = false,
}: Props = $props();

/** Minimum width that keeps a table visible and clickable. */
const WIDTH_MIN = 0.02;

const { lanes, boxes, rows } = $derived(
  layoutLevels(state, shown ?? [...Array(deepest + 1).keys()], level0Rows, levelRows, replaced),
);

const titleOf = ({ number, level, entries, size, smallestKey, largestKey }: TableBox) =>
  `table ${number}: level ${level}, ${entries} entries, ${size} bytes, from ${smallestKey} to ${largestKey}`;
</script>

{#if !slim}
  <p class="axis ui-note"><span>{bytesMax ? 'size' : ''}</span><span>← key range →</span></p>
{/if}
<div class="levels" data-slim={slim ? '' : undefined} style:--rows={rows}>
  {#each lanes as { level, rows: span, bytes } (level)}
    {const target = $derived(targetBytes?.(level))}
    <p class="level" style:--span={span}>
      <b>level {level}</b>
      <span class="ui-note">
        {sizeText(bytes)}
        {#if target}<span class="target">of {sizeText(target)}</span>{/if}
      </span>
      {#if bytesMax}
        <span class="size" style:--bar={cssPercent(bytes, bytesMax)}>
          {#if target}<i style:width={cssPercent(target, bytesMax)}></i>{/if}
        </span>
      {/if}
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
        data-concept={box.role === 'pending' ? 'volatile' : 'durable'}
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
  --pitch: calc(var(--levels-height, var(--rows) * (var(--box) + 4px)) / var(--rows));
  position: relative;
  font-size: var(--text-min);
  line-height: 1.2;
}

[data-slim] {
  --box: 1.1rem;
}

.axis {
  display: grid;
  grid-template-columns: var(--label-width, 4rem) 1fr;
  font-size: var(--text-min);
  line-height: 1.2;
  white-space: nowrap;
}

.axis > :last-child {
  text-align: center;
  border-inline: 1px solid var(--line-strong);
}

.level {
  display: flex;
  flex-wrap: wrap;
  gap: 0 0.4em;
  align-content: start;
  height: calc(var(--span) * var(--pitch));
  padding: 2px calc(100% - var(--label-width, 4rem) + 6px) 0 0;
  border-block-start: 1px solid var(--line-strong);
  white-space: nowrap;
}

.size {
  display: grid;
  width: 100%;
  height: var(--bar-height, clamp(3px, var(--span) * var(--pitch) - 19px, 0.7rem));
  overflow: hidden;
  background: linear-gradient(90deg, var(--ink-soft) var(--bar), transparent 0);
}

.size > i {
  border: 1px solid var(--ink-soft);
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
  height: min(var(--pitch) - 5px, var(--box-max, 100rem));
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

[data-role='replaced'] {
  opacity: 0;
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

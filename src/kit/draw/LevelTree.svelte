<script lang="ts">
// Draws the levels of an LSM tree, with each table as a box spanning its key range. A compaction's
// inputs are highlighted, and its outputs are dashed until they are installed.
import type { LevelsState } from '../worlds/projections/levels.ts';
import { layoutLevels, type PlaceOfKey, shortBytes } from './level-tree.ts';

interface Props {
  state: LevelsState;
  place: PlaceOfKey;
  /** Levels down to this one are drawn even if empty. */
  deepest?: number;
  level0Rows?: number;
  /** Returns a level's target size, if known. */
  targetBytes?: (level: number) => number | undefined;
  /** The selected tables. The boxes are buttons only if `onpick` is set. */
  picked?: readonly number[];
  onpick?: ((table: number) => void) | undefined;
  /** Numbers of the tables that the current event refers to. */
  current?: readonly number[];
  /** Restricts the drawing to these levels. */
  shown?: readonly number[] | undefined;
  /** Uses compact boxes and short names, for two trees side by side. */
  slim?: boolean;
}
let {
  state,
  place,
  deepest = 2,
  level0Rows = 4,
  targetBytes = () => undefined,
  picked = [],
  onpick,
  current = [],
  shown,
  slim = false,
}: Props = $props();

const lanes = $derived.by(() => {
  const last = Math.max(deepest, ...(shown ?? []));
  const all = layoutLevels(state, place, last, level0Rows);
  return shown ? all.filter(({ level, boxes }) => shown.includes(level) || boxes.length > 0) : all;
});
const percent = (part: number) => `${part * 100}%`;

function fullness(level: number, bytes: number): string {
  const target = targetBytes(level);
  if (target === undefined) return shortBytes(bytes);
  if (slim) return `${Math.round((bytes * 100) / target)} % full`;
  return `${shortBytes(bytes)} of ${shortBytes(target)}`;
}
</script>

<div class="levels" data-slim={slim ? '' : undefined}>
  {#each lanes as lane (lane.level)}
    <div class="level" role="group" aria-label="Level {lane.level}, {lane.boxes.length} tables">
      <p class="name">level {lane.level}<span>{fullness(lane.level, lane.bytes)}</span></p>
      <div class="strip" style:--rows={lane.rows} data-output={lane.isOutput ? '' : undefined}>
        {#each lane.boxes as box (box.key)}
          <div
            class="shape box"
            data-concept={box.waiting ? 'volatile' : 'durable'}
            data-input={box.input ? '' : undefined}
            data-picked={picked.includes(box.number) ? '' : undefined}
            data-current={current.includes(box.number) ? '' : undefined}
            data-moves
            data-digits={box.label.length}
            title={box.title}
            style:inset-inline-start={percent(box.x)}
            style:width={percent(box.width)}
            style:--row={box.row}
          >
            {#if onpick}
              <button
                type="button"
                aria-label={box.title}
                aria-pressed={picked.includes(box.number)}
                onclick={() => onpick(box.number)}
              >
                <span class="number">{box.label}</span>
              </button>
            {:else}
              <span role="img" aria-label={box.title}><span class="number">{box.label}</span></span>
            {/if}
          </div>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
.levels {
  --box: 1.75rem;
  display: grid;
  gap: var(--space-4);
}

.levels[data-slim] {
  --box: 1.1rem;
  gap: var(--space-2);
}

.level {
  display: grid;
  grid-template-columns: 7rem 1fr;
  align-items: start;
}

[data-slim] .level {
  grid-template-columns: 5.5rem 1fr;
}

[data-slim] .name {
  font-size: var(--text-min);
  line-height: 1.2;
}

.name {
  margin: 0;
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.35;
}

.name span {
  display: block;
  font-family: var(--font-mono);
  font-weight: 400;
  color: var(--ink-soft);
}

.strip {
  position: relative;
  height: calc(var(--rows) * (var(--box) + 2px));
  background: var(--band);
  border-block-end: 1px solid var(--line-strong);
}

.strip[data-output] {
  outline: 1px dashed var(--accent);
  outline-offset: 1px;
}

.box {
  position: absolute;
  top: 0;
  display: grid;
  place-items: center;
  height: var(--box);
  padding: 0;
  overflow: hidden;
  container: table / inline-size;
  transform: translateY(calc(var(--row) * (var(--box) + 2px)));
  font-family: var(--font-mono);
  font-size: var(--text-min);
  font-weight: 600;
}

/* Hide a number that does not fit, because a truncated one would name another table. */
@container table (width < 1.4ch) {
  .number {
    display: none;
  }
}

@container table (width < 2.4ch) {
  [data-digits='2'] .number {
    display: none;
  }
}

@container table (width < 3.4ch) {
  [data-digits='3'] .number {
    display: none;
  }
}

.box button {
  width: 100%;
  height: 100%;
  padding: 0;
  border: 0;
  background: none;
  font: inherit;
  color: inherit;
  cursor: pointer;
}

.box[data-input] {
  background-image: repeating-linear-gradient(
    -45deg,
    transparent 0 5px,
    color-mix(in srgb, var(--surface) 45%, transparent) 5px 7px
  );
}

.box[data-input] .number {
  padding-inline: 0.35em;
  background: var(--tone);
}

.box[data-picked] {
  outline: 3px solid var(--accent);
  outline-offset: -3px;
}

.box[data-current] {
  z-index: 1;
}

@container figure (width < 40rem) {
  .level {
    grid-template-columns: 1fr;
  }

  .name span {
    display: inline;
    margin-inline-start: var(--space-3);
  }

  [data-slim] .level {
    grid-template-columns: 4.5rem 1fr;
  }

  [data-slim] .name span {
    display: block;
    margin: 0;
  }
}
</style>

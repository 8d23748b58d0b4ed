<script lang="ts">
// A drawing of a skip list's towers and links, with a column per node and a row per level.
//
// A link that bypasses a tower is routed below it, and each such link gets its own depth so that
// they never overlap. `roomy` makes the rows tall enough for that, and adds arrowheads.
import type { Snippet } from 'svelte';
import { followAction, SCROLLER } from '../../../kit/draw/follow-action.ts';

interface Column {
  readonly name: string;
  readonly height: number;
  /** The number of levels on which a `fresh` node is linked. Default: all. */
  readonly linked?: number | undefined;
  /** `at` is the search target. `too-far` is a node that the search examined but did not enter. */
  readonly status?: 'passed' | 'too-far' | 'at' | 'fresh' | 'unlinked' | 'lost' | undefined;
}
interface DrawnLink {
  readonly level: number;
  readonly from: string;
  readonly to: string;
  readonly status?: 'lit' | 'refused' | 'unlinked' | undefined;
  /** A label, shown only if the link is long enough for it. */
  readonly note?: string;
}
interface Props {
  columns: readonly Column[];
  links: readonly DrawnLink[];
  levels: number;
  label: string;
  roomy?: boolean;
  /** Content to render below each node. */
  foot?: Snippet<[name: string, index: number]> | undefined;
  footLabel?: string;
  /** The column that stays in view if the list is wider than the figure. */
  followed?: string | undefined;
}
let {
  columns,
  links,
  levels,
  label,
  roomy = false,
  foot,
  footLabel = '',
  followed,
}: Props = $props();

const NOTE_COLUMNS_MIN = 3;
/** A list of this many columns of one letter fits on a phone. */
const COLUMNS_MAX = 16;

const rows = $derived(Array.from({ length: levels }, (_, i) => levels - 1 - i));
const place = $derived(
  new Map(['head', ...columns.map(({ name }) => name), 'end'].map((name, i) => [name, i])),
);
const at = (name: string) => place.get(name) ?? 0;
/** The relative width of each column. A key of several characters gets room for all of them. */
const widths = $derived([1, ...columns.map(({ name }) => (name.length + 1.5) / 2.5), 1]);
const totalWidth = $derived(widths.reduce((sum, width) => sum + width, 0));
const template = $derived(widths.map((width) => `minmax(0, ${width}fr)`).join(' '));

/** Returns the CSS that spans a link from the middle of one column to the middle of another. */
function lineOf({ level, from, to }: DrawnLink): string {
  const first = at(from) + 1;
  const last = at(to) + 1;
  const total = widths.slice(first - 1, last).reduce((sum, width) => sum + width, 0);
  const halves = [from, to].map((name) => `${(50 * widths[at(name)]!) / total}%`).join(' ');
  return `grid-row:${levels - level};grid-column:${first}/${last + 1};margin-inline:${halves}`;
}

const passes = ({ level, from, to }: DrawnLink) =>
  columns.slice(at(from), at(to) - 1).some(({ height }) => height > level);

/**
 * The depth of each link: 0 if it is direct, or else its rank among the level's bypassing links.
 */
const depths = $derived(
  links.map((link, i) =>
    passes(link)
      ? 1 + links.slice(0, i).filter((one) => one.level === link.level && passes(one)).length
      : 0,
  ),
);
</script>

<div
  class:scroller={totalWidth > COLUMNS_MAX}
  {...totalWidth > COLUMNS_MAX && SCROLLER}
  style:--total-width={totalWidth}
  {@attach (scroller) => followAction(scroller, `[data-column="${at(followed ?? '')}"]`)}
>
  <div
    class="lists"
    data-roomy={roomy ? '' : undefined}
    data-part="list"
    role="img"
    aria-label={label}
    style:--columns={template}
  >
    <span data-column="0" style="grid-area:1/1"></span>
    {#each columns as { name, height }, index (name)}
      {#if height > 1}<span
          class="tower"
          style="grid-row:{levels - height + 1}/span {height};grid-column:{index + 2}"
        ></span>{/if}
    {/each}
    {#each links as link, i (`${link.level} ${link.from} ${link.to}`)}
      <span
        class="link"
        data-status={link.status}
        data-arrow={roomy && link.to !== 'end' ? '' : undefined}
        data-low={depths[i] ? '' : undefined}
        style="{lineOf(link)};--depth:{depths[i]}"
      >
        {at(link.to) - at(link.from) >= NOTE_COLUMNS_MIN ? link.note : ''}
      </span>
    {/each}
    {#each rows as level (level)}
      <span
        class="cell head shape ui-mono"
        data-part="head"
        style="grid-row:{levels - level};grid-column:1"
        title="level {level}"
      >
        {level}
      </span>
      {#each columns as { name, height, linked = height, status }, index (name)}
        {#if height > level}
          <span
            class="cell shape ui-mono"
            data-column={index + 1}
            style:width={name.length > 1 ? '90%' : undefined}
            data-part="{encodeURI(name)} {encodeURI(name)}:{level}"
            data-status={status === 'fresh' && level >= linked ? 'unlinked' : status}
            data-concept={status === 'lost' ? status : undefined}
            style="grid-row:{levels - level};grid-column:{index + 2}"
          >
            <span class="ui-ellipsis" style:max-width="100%">{name}</span>
          </span>
        {/if}
      {/each}
      <span class="nothing" style="grid-row:{levels - level};grid-column:{columns.length + 2}"
      ></span>
    {/each}
  </div>
  {#if foot}
    <div
      class="feet"
      data-part="coins"
      style:--columns={template}
      role="group"
      aria-label={footLabel}
    >
      <span class="foot-label ui-note">{footLabel}</span>
      {#each columns as { name }, index (name)}
        <span style="grid-column:{index + 2}">{@render foot(name, index)}</span>
      {/each}
    </div>
  {/if}
</div>

<style>
.scroller {
  overflow: auto hidden;

  & > * {
    min-width: calc(var(--total-width) * clamp(1.45rem, 5cqi, 2.25rem));
  }

  & .head {
    position: sticky;
    z-index: 2;
    left: 0;
  }
}

.lists,
.feet {
  display: grid;
  grid-template-columns: var(--columns);
}

.lists {
  grid-auto-rows: var(--level-height, 3.25rem);
}

.lists[data-roomy] {
  grid-auto-rows: 3.9rem;
}

/* A column must be wide enough for its button. */
@container figure (width >= 34rem) {
  .scroller:has(.feet) > * {
    min-width: calc(var(--total-width) * 2.75rem);
  }
}

/* The band that joins the cells of one node. */
.tower {
  justify-self: center;
  width: min(78%, 2.6rem);
  margin-block: 1.5rem;
  background: var(--line);
}

.link {
  position: relative;
  height: 50%;
  border: solid var(--line-strong);
  border-width: 0 0 var(--stroke);
  font-size: var(--text-label);
  text-align: center;
  color: var(--c-current);
}

.link[data-low] {
  height: calc(0.1rem + var(--depth) * 0.32rem);
  margin-top: calc(var(--level-height, 3.25rem) - 0.2rem);
  border-width: 0 var(--stroke) var(--stroke);
}

/* An arrowhead touches the left edge of its node, or the bottom edge if the link is routed below. */
.link[data-arrow]::after {
  position: absolute;
  inset: auto calc(1.3rem - 5px) -6px auto;
  content: '';
  border: 5px solid transparent;
  border-left-width: 7px;
  border-left-color: inherit;
}

.link[data-arrow][data-low]::after {
  inset: -6px -5.5px auto auto;
  border-left: 5px solid transparent;
  border-bottom-width: 7px;
  border-bottom-color: inherit;
}

.link[data-status='lit'] {
  border-color: var(--c-current);
  border-bottom-width: 3.5px;
}

.link[data-status='refused'] {
  border-bottom: 3px dotted var(--c-current);
}

.link[data-status='unlinked'] {
  border-color: var(--c-volatile);
  border-style: dashed;
  border-bottom-width: 2px;
}

.link[data-status='unlinked']:not([data-low]) {
  border-width: 0 0 2px;
}

.cell {
  z-index: 1;
  display: grid;
  place-items: center;
  place-self: center;
  width: min(78%, 2.6rem);
  height: min(2.1rem, 100% - 0.4rem);
}

.head {
  color: var(--ink-soft);
  background: var(--band);
  border-color: var(--line-strong);
}

.cell[data-status='passed'] {
  background: var(--c-current-wash);
  border: 2.5px solid var(--c-current);
}

.cell[data-status='too-far'] {
  border: 2.5px dashed var(--c-current);
}

.cell[data-status='at'] {
  font-weight: 700;
  color: var(--on-solid);
  background: var(--c-current);
  border-color: var(--c-current);
}

.cell[data-status='fresh'] {
  font-weight: 700;
  background: var(--c-volatile-wash);
  border: 2.5px solid var(--c-volatile);
  animation: rise calc(2 * var(--motion-step)) var(--motion-ease);
}

@keyframes rise {
  from {
    opacity: 0;
    translate: 0 100%;
  }
}

.cell[data-status='unlinked'] {
  border: 2px dashed var(--c-volatile);
}

.nothing {
  place-self: center;
  width: 3px;
  height: 1.4rem;
  background: var(--line-strong);
}

.feet {
  margin-top: var(--space-2);
}

.feet > span {
  display: flex;
  justify-content: center;
}

/* On narrow screens the label does not fit in its column. */
@container figure (width < 40rem) {
  .foot-label {
    writing-mode: vertical-lr;
    line-height: 1;
  }
}
</style>

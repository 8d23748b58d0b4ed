<script lang="ts">
// A drawing of a skip list's towers and links, with a column per node and a row per level.
//
// A link that bypasses a tower is routed below it, and each such link gets its own depth so that
// they never overlap. `roomy` makes the rows tall enough for that, and adds arrowheads.
import { pairs, sum } from 'd3';
import type { Snippet } from 'svelte';
import type { HTMLAttributes } from 'svelte/elements';
import { type Column, layoutOf, type Stroke, type Tag, widthOf } from './layout.ts';
import type { Link } from './projection.ts';
import { END, HEAD } from './world.ts';

interface Props extends HTMLAttributes<HTMLElement> {
  columns: readonly Column[];
  links: readonly (Link & Pick<Stroke, 'status'>)[];
  levels: number;
  label: string;
  roomy?: boolean;
  /** Lines and labels to draw over the links. */
  strokes?: readonly Stroke[];
  tags?: readonly Tag[];
  /** The coin flips to show below each node. */
  foot?: Snippet<[name: string, index: number]> | undefined;
  /** The fraction of the width that stays in view if the list is wider than the figure. */
  followed?: number;
}
let {
  columns: givenColumns,
  links: givenLinks,
  levels,
  label,
  roomy = false,
  strokes = [],
  tags = [],
  foot,
  followed = 0,
  ...attributes
}: Props = $props();

/** A list of this many columns of one letter fits on a phone. */
const COLUMNS_MAX = 16;

let view = $state() as HTMLElement;
let scrollLeft = $state(0);
let viewWidth = $state(0);
let listWidth = $state(0);

/** Most frames move only the strokes and tags. Equal text spares redrawing the towers and links. */
const listJson = $derived(JSON.stringify({ columns: givenColumns, links: givenLinks }));
const { columns, links }: Pick<Props, 'columns' | 'links'> = $derived(JSON.parse(listJson));
const linkStrokes = $derived(links.flatMap(strokesOf));

const { names, total, x } = $derived(layoutOf(columns));
const needed = $derived(2 + sum(columns, ({ name, opened = 1 }) => opened * widthOf(name)));
const center = $derived(listWidth > viewWidth ? followed : 0);
/** The number of keys that are out of view, on the left and on the right. */
const hidden = $derived([
  sum(columns, ({ name }) => Number(x(name, 0.2) * listWidth < scrollLeft)),
  sum(columns, ({ name }) => Number(x(name, 0.8) * listWidth > scrollLeft + viewWidth)),
]);

const left = (fraction: number) => `${100 * fraction}%`;
const top = (level: number) => `${(100 * (levels - level - 0.5)) / levels}%`;

const passes = ({ level, from, to }: Link) =>
  columns
    .slice(names.indexOf(from), names.indexOf(to) - 1)
    .some(({ height, lowered }) => height > level && !lowered);

function strokesOf(link: Props['links'][number], index: number): Stroke[] {
  const { level, status } = link;
  const rank = links.slice(0, index).filter((one) => one.level === level && passes(one)).length;
  const [start, end] = [x(link.from), x(link.to)];
  const below = passes(link)
    ? [start, end].map((x) => ({ x, level: level - 0.45 - 0.08 * rank }))
    : [];
  const tip = roomy && link.to !== END ? 'arrow' : undefined;
  return pairs([{ x: start, level }, ...below, { x: end, level }]).map(([from, to], nth) => ({
    from,
    to,
    status,
    tip: nth === below.length ? tip : undefined,
  }));
}
</script>

<div
  class={{ scroller: needed > COLUMNS_MAX }}
  style:--needed={needed}
  {...attributes}
  bind:this={view}
  bind:clientWidth={viewWidth}
  onscroll={() => (scrollLeft = view.scrollLeft)}
  {@attach (view) => view.scrollTo(center * view.scrollWidth - view.clientWidth / 2, 0)}
>
  <div
    class="lists"
    style:--level-height={roomy ? '3.9rem' : undefined}
    data-part="list"
    role="img"
    aria-label={label}
    style:--levels={levels}
    bind:clientWidth={listWidth}
  >
    <svg aria-hidden="true">
      {#each [...linkStrokes, ...strokes] as { from, to, status, tip }, nth (nth)}
        <g data-link={status}>
          <line x1={left(from.x)} y1={top(from.level)} x2={left(to.x)} y2={top(to.level)} />
          {#if tip}
            <svg x={left(to.x)} y={top(to.level)} aria-hidden="true">
              {#if tip === 'dot'}<circle r="5" />
              {:else if from.x === to.x}<path d="M-5 24l5 -7l5 7z" />
              {:else}<path d="M-28 -5l7 5l-7 5z" />{/if}
            </svg>
          {/if}
        </g>
      {/each}
    </svg>
    {#each { length: levels }, level (level)}
      <div style:--x={left(x(HEAD))} style:--y={top(level)} style:--width={left(0.78 / total)}>
        <span class="cell head shape ui-mono" data-part="head" title="level {level}">{level}</span>
        <span class="end" style:--x={left(x(END))}></span>
      </div>
    {/each}
    {#each columns as { name, height, linked = height, status, lowered = 0 } (name)}
      <div
        style:--x={left(x(name))}
        style:--width={left((widthOf(name) - 0.22) / total)}
        style:--most={widthOf(name)}
      >
        {#if height > 1}
          <span
            class="tower"
            style:--y={top((height - 1) / 2 - lowered)}
            style:height={left((height - 1) / levels)}
          ></span>
        {/if}
        {#each { length: Math.ceil(height) }, level (level)}
          <span
            class="cell shape ui-mono"
            data-part="{encodeURI(name)} {encodeURI(name)}:{level}"
            data-status={status === 'fresh' && level >= linked ? 'unlinked' : status}
            data-concept={status === 'lost' ? status : undefined}
            style:--y={top(Math.min(level, height - 1) - lowered)}
          >
            <span class="ui-ellipsis" style:max-width="100%">{name}</span>
          </span>
        {/each}
      </div>
    {/each}
    {#each tags as { text, part, ...at } (part === 'note' ? at.level : part)}
      <b
        data-part={part}
        style:--x={left(at.x)}
        style:--y={top(at.level)}
        style:--most={widthOf(text)}
      >
        {text}
      </b>
    {/each}
  </div>
  {#if foot}
    <div class="feet" data-part="coins" role="group" aria-label="coin flips">
      <span class="ui-note" style:width={left(1 / total)}>coin flips</span>
      {#each columns as { name }, index (name)}
        <span style:width={left(x(name, 1) - x(name, 0))}>{@render foot(name, index)}</span>
      {/each}
    </div>
  {/if}
</div>
{#each listWidth > viewWidth ? hidden : [] as count, side (side)}
  {#if count > 0}
    <button
      class="more ui-pressable"
      style:right={side ? 0 : undefined}
      type="button"
      onclick={() => view.scrollBy((side - 0.5) * viewWidth, 0)}
    >
      {side ? `${count} more →` : `← ${count} more`}
    </button>
  {/if}
{/each}

<style>
.scroller {
  overflow: auto hidden;
  scrollbar-width: none;

  & > * {
    min-width: calc(var(--needed) * clamp(1.45rem, 5cqi, 2.25rem));
  }
}

/* A column must be wide enough for its button. */
@container figure (width >= 34rem) {
  .scroller:has(.feet) > * {
    min-width: calc(var(--needed) * 2.75rem);
  }
}

.more {
  position: absolute;
  top: var(--more-top);
  height: 1.5rem;
  font-size: var(--text-label);
  color: var(--accent);
}

.lists {
  --link: var(--line-strong);
  position: relative;
  contain: size layout;
  height: calc(var(--levels) * var(--level-height));
  margin-block: var(--lanes, 0);
}

/* A sideways drag points at the keys, unless it scrolls them. */
:not(.scroller) > .lists {
  touch-action: pan-y pinch-zoom;
}

svg {
  width: 100%;
  height: 100%;
  overflow: visible;
  fill: var(--link);
}

line {
  stroke: var(--link);
}

[data-link] {
  --link: var(--c-current);
  stroke-width: 4;
}

[data-link='probe'] {
  stroke-dasharray: 0 7;
  stroke-linecap: round;
}

[data-link='fresh'],
[data-link='unlinked'] {
  --link: var(--c-volatile);
}

[data-link='unlinked'] {
  stroke-width: 2;
  stroke-dasharray: 6 4;
}

[data-link='walk'] {
  --link: var(--ink-soft);
}

.tower,
.cell,
.end,
b {
  position: absolute;
  top: var(--y);
  left: var(--x);
  translate: -50% -50%;
}

.tower,
.cell {
  width: min(var(--width), var(--most, 1) * 2.6rem);
}

/* The band that joins the cells of one node. */
.tower {
  z-index: -1;
  background: var(--line);
}

.cell {
  display: grid;
  place-items: center;
  height: var(--cell-height, min(2.1rem, var(--level-height) - 0.4rem));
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

.cell[data-status='fresh'] {
  font-weight: 700;
  background: var(--c-volatile-wash);
  border: 2.5px solid var(--c-volatile);
}

.cell[data-status='unlinked'] {
  border: 2px dashed var(--c-volatile);
}

.end {
  width: 3px;
  height: 1.4rem;
  background: var(--line-strong);
}

/* A tag stays inside the drawing, however long its text is. */
b {
  left: clamp(var(--most) * 0.7rem, var(--x), 100% - var(--most) * 0.7rem);
  padding-inline: 0.4rem;
  border-radius: 1rem;
  font-size: var(--text-min);
  line-height: 1.125rem;
  white-space: nowrap;
  color: var(--on-solid);
  background: var(--ink-soft);
}

[data-part='key'] {
  font: 700 var(--text-ui) / calc(0.42 * var(--level-height)) var(--font-mono);
  background: var(--c-current);
}

[data-part='note'] {
  padding: 0;
  color: var(--c-current);
  background: var(--surface);
}

.feet {
  display: flex;
  margin-bottom: var(--space-2);
}

.feet > span {
  display: flex;
  justify-content: center;
}

.feet > .ui-note {
  align-items: center;
  writing-mode: vertical-lr;
}
</style>

<script lang="ts">
// A space-time diagram, with a lane for each node and slanted lines for messages. Time runs
// horizontally, or vertically in a narrow figure. See space-time.ts for the notation.
//
//     <SpaceTime state={player.state} nowTicks={player.nowTicks} {selected} {onselect} />
//
// The sheet is laid out for a longer interval than is visible, and translated as a whole, so a
// playback frame needs no layout. It is laid out again when the view nears its edge.
import '../../../kit/styles/messages.css';
import { type Snippet, untrack } from 'svelte';
import { isClient, letterOf } from '../../../kit/text/nodes.ts';
import type { RaftState } from '../projection/state.ts';
import SpaceTimeSheet from './SpaceTimeSheet.svelte';
import type { Selection } from './selection.ts';
import { lanePlace, MessageLayout, RULER, type Sheet, sheetSize } from './space-time.ts';

interface Props {
  state: RaftState;
  nowTicks: number;
  /** Length of the visible time window. */
  windowTicks?: number;
  /** Keeps time horizontal in a narrow figure, which suits a diagram with few messages. */
  isAcross?: boolean;
  selected?: Selection | undefined;
  onselect?: ((selection: Selection | undefined) => void) | undefined;
  /** Additional SVG content, drawn on the given sheet. */
  besides?: Snippet<[sheet: Sheet]>;
}
let {
  state: cluster,
  nowTicks,
  windowTicks = 160_000,
  isAcross = false,
  selected,
  onselect,
  besides,
}: Props = $props();

const NARROW_PX = 560;
const WIDE_PX = 880;
/** A phone shows a shorter window, so the rest of the figure stays within reach. */
const DOWN_PX = 340;
const DOWN_PART = 0.6;
const DOWN_MARGIN = 16;
/** Assumed width before measurement: that of a figure in an exercise on a 390px phone. */
const UNMEASURED_PX = 300;
/** Position of the current time in the window, which leaves a little of the future visible. */
const NOW_AT = 0.88;

let widthPx = $state(0);
let root: HTMLElement | undefined = $state();

const lanes = $derived([...cluster.nodes.map(({ id }) => id), ...cluster.clients]);
/** Both directions are rendered until the width is measured, and CSS shows one of them. */
const directions = $derived<Sheet['direction'][]>(
  isAcross || widthPx >= NARROW_PX ? ['across'] : widthPx === 0 ? ['across', 'down'] : ['down'],
);

function lengthPx(direction: Sheet['direction']): number {
  if (direction === 'down') return DOWN_PX;
  return widthPx === 0 ? WIDE_PX : Math.max(widthPx - 40, 200);
}

function sheetOf(direction: Sheet['direction']): Sheet {
  const count = Math.max(lanes.length - 1, 1);
  const seenTicks = direction === 'down' ? windowTicks * DOWN_PART : windowTicks;
  const scale = lengthPx(direction) / seenTicks;
  const room = (widthPx === 0 ? UNMEASURED_PX : widthPx) - 2 * DOWN_MARGIN - RULER.down;
  const gap = direction === 'across' ? 50 : Math.min(110, room / count);
  const pastTicks = NOW_AT * seenTicks;
  return {
    direction,
    scale,
    pastTicks,
    gap,
    margin: direction === 'across' ? 26 : DOWN_MARGIN,
    lanes,
  };
}

const sheets = $derived(directions.map(sheetOf));
const layouts = $derived(sheets.map((sheet) => new MessageLayout(sheet)));

/** The time interval that is laid out. It changes rarely. */
const stretch = $derived(Math.floor((nowTicks - NOW_AT * windowTicks) / (windowTicks / 2)));
const fromTicks = $derived(Math.max(0, (stretch * windowTicks) / 2));
const toTicks = $derived(fromTicks + windowTicks * 1.75);

/** Returns the left or top edge of the visible window. */
function seenFrom(sheet: Sheet): number {
  const length = lengthPx(sheet.direction);
  return Math.max(0, nowTicks * sheet.scale - NOW_AT * length);
}

/** Returns the position of the current time in the visible window. */
function nowAt(sheet: Sheet): string {
  return (nowTicks * sheet.scale - seenFrom(sheet)).toFixed(1);
}

// Measure the width on mount, after which only one direction is rendered.
$effect(() =>
  untrack(() => {
    if (root) widthPx = root.clientWidth;
  }),
);
</script>

<div class="space-time" bind:this={root} bind:clientWidth={widthPx}>
  {#each sheets as sheet, at (sheet.direction)}
    <div
      class="sheet"
      data-direction={sheet.direction}
      data-sole={sheets.length === 1 ? '' : undefined}
    >
      <div class="names" style:--size="{sheetSize(sheet)}px">
        {#each lanes as id (id)}
          {const node = $derived(cluster.nodes.find((one) => one.id === id))}
          <span
            class={{ node: !isClient(id), client: isClient(id) }}
            data-node={isClient(id) ? undefined : id}
            data-part="node-{id}"
            data-down={node?.machine === 'down' ? '' : undefined}
            style:--at="{lanePlace(sheet, id)}px"
          >
            {letterOf(id)}
          </span>
        {/each}
      </div>
      <div
        class="view"
        style:--length="{lengthPx(sheet.direction)}px"
        style:--across="{sheetSize(sheet) + 22}px"
      >
        <SpaceTimeSheet
          {sheet}
          layout={layouts[at] as MessageLayout}
          {cluster}
          messages={cluster.network.messages}
          {nowTicks}
          {fromTicks}
          {toTicks}
          seenFrom={seenFrom(sheet)}
          {selected}
          {onselect}
          {besides}
        />
        <span class="now" style:--at="{nowAt(sheet)}px"></span>
      </div>
    </div>
  {/each}
</div>

<style>
.space-time {
  container: space-time / inline-size;
}

.sheet {
  display: grid;
}

.sheet[data-direction='across'] {
  grid-template-columns: 40px 1fr;
}

/* Until the width is measured, CSS selects the direction. */
.sheet[data-direction='down']:not([data-sole]) {
  display: none;
}

@container space-time (width < 560px) {
  .sheet[data-direction='across']:not([data-sole]) {
    display: none;
  }
  .sheet[data-direction='down']:not([data-sole]) {
    display: grid;
  }
}

.names {
  position: relative;
}

[data-direction='down'] .names {
  height: 2rem;
}

.names span {
  position: absolute;
  width: 1.6em;
  height: 1.6em;
  translate: -50% -50%;
}

[data-direction='across'] .names span {
  inset-block-start: var(--at);
  inset-inline-start: 14px;
}

[data-direction='down'] .names span {
  inset-block-start: 14px;
  inset-inline-start: var(--at);
}

.names .client {
  display: grid;
  place-items: center;
  border: var(--stroke) solid var(--ink);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 700;
  line-height: 1;
}

.view {
  position: relative;
  overflow: hidden;
  contain: strict;
}

/* Fade out the future, so that no ruler label is cut off abruptly. */
[data-direction='across'] .view {
  mask-image: linear-gradient(to right, #000 calc(100% - 4.5rem), transparent);
  height: calc(var(--across) - 22px);
}

[data-direction='down'] .view {
  height: var(--length);
}

.now {
  position: absolute;
  background: var(--c-current);
  pointer-events: none;
}

[data-direction='across'] .now {
  inset-block: 0;
  inset-inline-start: 0;
  width: 2px;
  transform: translateX(var(--at));
}

[data-direction='down'] .now {
  inset-inline: 0;
  inset-block-start: 0;
  height: 2px;
  transform: translateY(var(--at));
}
</style>

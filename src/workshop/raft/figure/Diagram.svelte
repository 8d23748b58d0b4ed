<script lang="ts">
// Draws the rows of diagram.ts up to the cursor. The rows after it are invisible but keep their
// space, so nothing moves during playback. Each lane is two grid columns, and runs between them.
import { magnificationOf } from '../../../kit/ui/magnification.ts';
import { messageText, nodeName } from '../judge/explain/text.ts';
import { lanesOf, type MessageRow, outagesOf, rowsOf } from './diagram.ts';
import type { Servers } from './frames.ts';
import NodeBadge from './NodeBadge.svelte';
import type { Recording } from './recording.ts';

interface Props {
  replay: Recording;
  servers: Servers;
  /** The number of events that have happened. */
  cursor: number;
  /** The index of the highlighted event. */
  focus: number;
  /** The progress of the current message, from 0 to 1. */
  progress: number;
  onseek: (cursor: number) => void;
}
let { replay, servers, cursor, focus, progress, onseek }: Props = $props();

/** The space below the current row. At the end, it also holds the rows after the divergence. */
const BELOW_PX = 56;
const BELOW_PART_AT_END = 0.45;

const lanes = $derived(lanesOf(replay));
const rows = $derived(rowsOf(replay));
const outages = $derived(outagesOf(rows));
const isEnd = $derived(cursor > replay.events.length);

/** Of the calls in a history that is not linearizable, only the last has a wrong result. */
const wrong = $derived(
  replay.property === 'linearizability' ? [Math.max(...replay.evidence)] : replay.evidence,
);

/** Reports whether a message is shown in full: in an example, or if a remark refers to it. */
const isWhole = ({ event, sent }: MessageRow): boolean =>
  replay.property === undefined ||
  replay.notes.some((note) => note.event === event || note.event === sent.event);

let scroller: HTMLElement;
let heightPx = $state(0);
let isScrolled = $state(false);

/** Returns the grid line of a node's lane. */
const lineOf = (node: number) => 2 * lanes.indexOf(node) + 2;
/** Returns the position of a node's lane, from 0 at the left edge to 1 at the right. */
const placeOf = (node: number) => (lanes.indexOf(node) + 0.5) / lanes.length;
/** Returns the grid line above a row. The first grid row is padding. */
const topOf = (row: number) => row + 2;

// Keep the current event near the bottom, because the rows below it are still invisible.
$effect(() => {
  void [cursor, heightPx];
  const current = scroller.querySelector('[data-current]');
  if (!current) {
    scroller.scrollTop = isEnd ? scroller.scrollHeight : 0;
    return;
  }
  const belowPx = isEnd ? BELOW_PART_AT_END * heightPx : BELOW_PX;
  const { top } = current.getBoundingClientRect();
  // Rectangles are in pixels of the viewport, and `scrollTop` is in those of the zoomed figure.
  const aboveBottomPx = scroller.getBoundingClientRect().bottom - top;
  scroller.scrollTop += belowPx - aboveBottomPx / magnificationOf(scroller);
});

/** Moves the cursor to a clicked event. The playback controls do the same by keyboard. */
function onclick({ target }: MouseEvent): void {
  const { event } = (target as Element).closest<HTMLElement>('[data-event]')?.dataset ?? {};
  if (event !== undefined) onseek(Number(event) + 1);
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (it scrolls by keys, and the playback controls seek) -->
<div
  class="diagram"
  role="group"
  aria-label="Sequence diagram"
  tabindex="0"
  bind:this={scroller}
  bind:clientHeight={heightPx}
  {onclick}
  onscroll={({ currentTarget }) => (isScrolled = currentTarget.scrollTop > 0)}
>
  <div class={['names', { scrolled: isScrolled }]}>
    {#each lanes as id (id)}<span><NodeBadge {id} {servers} /></span>{/each}
  </div>
  <div class="rows" style:--lanes={lanes.length}>
    {#each lanes as id (id)}
      <div
        class="lane"
        data-node={id}
        style:grid-area="1 / {lineOf(id)} / {topOf(rows.length)}"
      ></div>
    {/each}
    {#each outages as { event, node, from, to } (event)}
      <div
        class={['outage', { future: event >= cursor }]}
        style:grid-area="{topOf(from + 1)} / {lineOf(node)} / {topOf(to)}"
      ></div>
    {/each}
    {#each rows as row, index (index)}
      {#if row.kind === 'message'}
        {const { from, to } = $derived(row.message)}
        {const { label, details } = $derived(messageText(row.message))}
        {const [left, right] = $derived([lineOf(from), lineOf(to)].sort((a, b) => a - b))}
        {const isCurrent = $derived(focus === row.event || focus === row.sent.event)}
        {const isNext = $derived(row.sent.rows === index)}
        {const isLeftward = $derived(lineOf(to) < lineOf(from))}
        {#if !isNext}
          <div
            class={[
              'flight',
              { future: row.sent.event >= cursor, leftward: isLeftward, lit: isCurrent },
            ]}
            data-current={focus === row.sent.event ? '' : undefined}
            style:grid-area="{topOf(row.sent.rows)} / {lineOf(from)} / {topOf(index + 1)}"
          ></div>
        {/if}
        {const isHidden = $derived((isNext ? row.sent.event : row.event) >= cursor)}
        <div
          class={[
            'arrow',
            {
              future: isHidden,
              leftward: isLeftward,
              lit: isCurrent,
              lost: row.remark === 'lost' && row.event < cursor,
            },
          ]}
          style:grid-area="{topOf(index)} / {left} / auto / {right}"
          style:--part={row.event >= cursor
            ? 0.2
            : row.event === cursor - 1
              ? 0.2 + 0.8 * progress
              : 1}
        ></div>
        <div
          class={['row message', { future: isHidden }]}
          style:grid-row={topOf(index)}
          style:--at={(placeOf(from) + placeOf(to)) / 2}
        >
          <span
            class={['label ui-ellipsis', { whole: isWhole(row) }]}
            data-event={row.event}
            data-current={isCurrent && !isHidden ? '' : undefined}
          >
            <span class="sr-only">
              {nodeName(from)} to {nodeName(to)}:
            </span>{#if row.remark && row.event < cursor}<i>{row.remark}</i>{' '}{/if}<b>{label}</b>
            {details}
          </span>
        </div>
      {:else if row.kind === 'chip'}
        <div class="row" style:grid-row={topOf(index)} style:--at={placeOf(row.node)}>
          <span
            class={[
              'chip ui-break',
              { future: row.event >= cursor, wrong: isEnd && wrong.includes(row.event) },
            ]}
            data-node={row.node}
            data-type={row.type}
            data-event={row.event}
            data-current={row.event === focus ? '' : undefined}
          >
            <b>{nodeName(row.node)}</b>
            {row.text}
          </span>
        </div>
      {:else if row.kind === 'note'}
        <p
          class={['note ui-break', { future: row.event >= cursor, divergence: row.isDivergence }]}
          style:grid-row={topOf(index)}
          data-event={row.event}
        >
          {row.message}
        </p>
      {/if}
    {/each}
  </div>
</div>

<style>
.diagram {
  position: relative;
  max-height: var(--diagram-height, none);
  overflow: hidden auto;
  border-bottom: 1px solid var(--line);
}

.names {
  position: sticky;
  z-index: 2;
  top: 0;
  display: flex;
  align-items: center;
  padding-block: 0.55rem 0.2rem;
  background: var(--surface);
}

.names.scrolled {
  box-shadow: 0 5px 6px -3px var(--line-strong);
}

.names > span {
  display: grid;
  flex: 1 1 0;
  justify-content: center;
  min-width: 0;
}

.rows {
  display: grid;
  grid-template-columns: repeat(calc(2 * var(--lanes)), minmax(0, 1fr));
  grid-template-rows: var(--space-1);
  padding-bottom: var(--space-1);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  font-variant-ligatures: none;
  line-height: 1.35;
}

.future {
  visibility: hidden;
}

[data-event] {
  cursor: pointer;
}

.lane {
  width: 2px;
  margin-inline-start: -1px;
  background: var(--tone, var(--line-strong));
  opacity: 0.45;
}

.outage {
  z-index: 0;
  width: 4px;
  margin-inline-start: -2px;
  background: var(--surface);
}

/* Two spacers shrink by equal amounts, which centers the content on --at as far as it fits. */
.row {
  z-index: 1;
  display: flex;
  grid-column: 1 / -1;
  padding-block: 2px;
}

.row::before,
.row::after {
  content: '';
  flex: 0 calc(1 / var(--at)) calc(var(--at) * 100%);
}

.row::after {
  flex: 0 calc(1 / (1 - var(--at))) calc((1 - var(--at)) * 100%);
}

.row > span {
  flex: none;
  max-width: 100%;
}

.row.message {
  padding-block: var(--row-gap, 0) 10px;
}

.label {
  padding-inline: 3px;
  background: var(--surface);
  color: var(--ink-soft);
}

.label.whole {
  white-space: normal;
}

.label b {
  color: var(--ink);
}

.label i {
  color: var(--wrong);
  font-style: normal;
  font-weight: 700;
}

.label[data-current] {
  background: var(--c-current-wash);
  color: var(--ink);
}

.arrow,
.flight {
  --stroke-color: var(--ink);
  position: relative;
}

.lit {
  --stroke-color: var(--c-current);
}

.arrow {
  align-self: end;
  width: calc(var(--part) * 100%);
  margin-bottom: 4px;
  border-top: 2px solid var(--stroke-color);
}

.arrow.leftward {
  justify-self: end;
  scale: -1 1;
}

.arrow::after {
  position: absolute;
  top: -6px;
  right: -1px;
  width: 10px;
  height: 10px;
  content: '';
  background: var(--stroke-color);
  clip-path: polygon(0 0, 100% 50%, 0 100%);
}

.arrow.lost {
  width: calc(var(--part) * 60%);
  border-top-style: dashed;
}

.arrow.lost::after {
  top: -1px;
  width: auto;
  height: 0;
  content: '×';
  background: none;
  clip-path: none;
  font: 700 1.5rem / 0 var(--font-ui);
  color: var(--wrong);
}

/* A message in flight waits beside its sender's lane until the row in which it arrives. */
.flight {
  width: 9px;
  margin-block: 1px 5px;
  border: dotted var(--stroke-color);
  border-width: 2px 2px 0 0;
  border-start-end-radius: 9px;
  transform-origin: left;
}

.flight.leftward {
  scale: -1 1;
}

.chip {
  padding: 0 5px;
  background: var(--surface);
  border: 1px solid var(--tone, var(--ink));
  border-radius: var(--radius);
}

.chip[data-type='save'] {
  background: var(--c-durable-wash);
}

.chip[data-type='leads'] {
  background: var(--tone);
  color: var(--on-solid);
  font-weight: 700;
}

.chip:is([data-type='crash'], [data-type='start']) {
  background: var(--c-lost-wash);
  border-style: dashed;
  font-weight: 700;
}

.chip[data-type='log'] {
  border-color: var(--line);
  color: var(--ink-soft);
}

.chip[data-current] {
  outline: 2px solid var(--c-current);
}

.chip.wrong {
  background: var(--c-corrupt-wash);
  outline: 2px solid var(--wrong);
  color: var(--ink);
  font-weight: 700;
}

.note {
  z-index: 1;
  grid-column: 1 / -1;
  margin: 2px 0 4px;
  padding: 2px var(--space-2);
  background: var(--band);
  border-inline-start: 3px solid var(--line-strong);
  font-family: var(--font-ui);
  font-size: 0.875rem;
}

.note.divergence {
  background: var(--c-corrupt-wash);
  border-color: var(--wrong);
  font-weight: 600;
}
</style>

<script lang="ts">
// A hex dump with 16 bytes per row (8 on a phone). Given spans, it tints and lists the fields, and
// hovering over a field or its bytes highlights both. The grid is one tab stop, and the arrow keys
// move between bytes. Only visible rows are rendered.
import type { Span } from '../engine.ts';
import type { Concept } from '../text/caption.ts';
import { indices, windowOf } from '../ui/window.ts';
import ByteEditor from './ByteEditor.svelte';
import FieldList from './FieldList.svelte';
import {
  asciiOf,
  byteText,
  HALF_BYTES,
  hexByte,
  hexOffset,
  leafAt,
  leavesOf,
  moveByKey,
  tintOf,
} from './hex-grid.ts';

interface Props {
  bytes: Uint8Array;
  /** The accessible name, usually the file name. */
  label: string;
  /** The field tree from a layout table or a `describe` function, in offset order. */
  spans?: readonly Span[];
  /** Returns the state of a byte, such as durable or lost. */
  conceptAt?: (offset: number) => Concept | undefined;
  /** The bytes that the current event refers to. */
  current?: { readonly offset: number; readonly size: number } | undefined;
  /** Enables editing, by toggling bits below the grid or typing two hex digits in it. */
  onwrite?: ((offset: number, value: number) => void) | undefined;
  /** Offset of the selected byte. */
  selected?: number;
  /** Rows shown before the grid scrolls. */
  rowsMax?: number;
  /** File offset of the first byte, if `bytes` is part of a file. Added to displayed offsets. */
  base?: number;
}
let {
  bytes,
  label,
  spans = [],
  conceptAt,
  current,
  onwrite,
  selected = $bindable(0),
  rowsMax = 12,
  base = 0,
}: Props = $props();

const uid = $props.id();

const ROW_PX = 28;
/** Below this width, rows have 8 bytes. Must match the breakpoint in the styles. */
const NARROW_PX = 640;

let widthPx = $state(960);
let scrollTop = $state(0);
let pointed: number | undefined = $state();
let scroller: HTMLElement | undefined = $state();
/** The first of two hex digits that the reader types. */
let digit = $state('');

const columns = $derived(widthPx < NARROW_PX ? HALF_BYTES : 2 * HALF_BYTES);
const leaves = $derived(leavesOf(spans));
const at = $derived(Math.min(selected, Math.max(bytes.length - 1, 0)));
const litLeaf = $derived(pointed ?? (leaves.length ? leafAt(leaves, at) : -1));
const halves = $derived(Math.ceil(bytes.length / HALF_BYTES));
const rows = $derived(
  windowOf(Math.ceil(bytes.length / columns), ROW_PX, scrollTop, rowsMax * ROW_PX),
);
const perRow = $derived(columns / HALF_BYTES);
const shown = $derived({ first: rows.first * perRow, end: Math.min(rows.end * perRow, halves) });
function reveal(offset: number): void {
  const top = Math.floor(offset / columns) * ROW_PX;
  if (!scroller) return;
  if (top < scroller.scrollTop) scroller.scrollTop = top;
  const bottom = top + ROW_PX - rowsMax * ROW_PX;
  if (bottom > scroller.scrollTop) scroller.scrollTop = bottom;
  scrollTop = scroller.scrollTop; // the grid may have scrolled before hydration
}

function select(offset: number): void {
  selected = offset;
  digit = '';
}

// Keep the selected byte in view whenever the selection changes.
$effect(() => reveal(at));

// Scroll the current event's bytes into view, giving priority to their start.
$effect(() => {
  if (!current) return;
  reveal(current.offset + Math.max(current.size - 1, 0));
  reveal(current.offset);
});

function onkeydown(event: KeyboardEvent): void {
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  if (onwrite && bytes.length && /^[0-9a-f]$/i.test(event.key)) {
    event.preventDefault();
    type(event.key);
    return;
  }
  const to = moveByKey(event.key, at, bytes.length, columns);
  if (to === undefined) return;
  event.preventDefault();
  select(to);
}

/** Handles a hex digit. The second digit writes the byte and advances the selection. */
function type(key: string): void {
  if (digit === '') {
    digit = key;
    return;
  }
  const value = Number.parseInt(digit + key, 16);
  const offset = at;
  select(Math.min(at + 1, bytes.length - 1));
  onwrite?.(offset, value);
}

const offsetOf = (target: EventTarget | null) => {
  const cell = (target as HTMLElement).closest<HTMLElement>('[data-offset]');
  return cell ? Number(cell.dataset.offset) : undefined;
};

function onpointerover(event: PointerEvent): void {
  const offset = offsetOf(event.target);
  pointed = offset === undefined || !leaves.length ? undefined : leafAt(leaves, offset);
}

function onclick(event: MouseEvent): void {
  const offset = offsetOf(event.target);
  if (offset !== undefined) select(offset);
}

const inCurrent = (offset: number) =>
  current && offset >= current.offset && offset < current.offset + current.size;
</script>

<div class="hex ui-mono" bind:clientWidth={widthPx} translate="no">
  <div class="body" data-fields={leaves.length ? '' : undefined}>
    <div
      class="grid"
      role="listbox"
      tabindex="0"
      aria-label="Bytes of {label}"
      aria-activedescendant={bytes.length ? `${uid}-${at}` : undefined}
      style:max-height="{rowsMax * ROW_PX}px"
      bind:this={scroller}
      onscroll={() => (scrollTop = scroller?.scrollTop ?? 0)}
      {onkeydown}
      {onpointerover}
      onpointerleave={() => (pointed = undefined)}
      {onclick}
    >
      <!--
      Only the selected byte is exposed to screen readers. It has its own parent, because inserting
      an element restyles all of its siblings.
    -->
      <div role="presentation">
        {#key at}
          {#if bytes.length}
            <span
              class="sr-only"
              id="{uid}-{at}"
              role="option"
              aria-selected="true"
              aria-setsize={bytes.length}
              aria-posinset={at + 1}
            >
              {byteText(bytes[at]!, base + at, leaves[leafAt(leaves, at)], conceptAt?.(at))}
            </span>
          {/if}
        {/key}
      </div>
      {#if bytes.length === 0}<p>No bytes to show.</p>{/if}
      <div class="all" role="presentation" style:--halves={halves} style:--row="{ROW_PX}px">
        {#each indices(shown) as half (half)}
          {const from = $derived(half * HALF_BYTES)}
          <div
            class="half"
            role="presentation"
            style:--half={half}
            data-odd={half % 2 ? '' : undefined}
          >
            <span class="offset" aria-hidden="true">{hexOffset(base + from)}</span>
            <span class="bytes" aria-hidden="true">
              {#each bytes.subarray(from, from + HALF_BYTES) as byte, place (place)}
                {const offset = $derived(from + place)}
                {const leaf = $derived(leafAt(leaves, offset))}
                <span
                  class="byte"
                  data-selected={offset === at ? '' : undefined}
                  data-offset={offset}
                  data-field={leaf < 0 ? undefined : tintOf(leaves[leaf]!.span.kind)}
                  data-concept={conceptAt?.(offset)}
                  data-lit={leaf >= 0 && leaf === litLeaf ? '' : undefined}
                  data-event={inCurrent(offset) ? '' : undefined}
                >
                  {offset === at && digit ? `${digit.toLowerCase()}_` : hexByte(byte)}
                </span>
              {/each}
            </span>
            <span class="characters" aria-hidden="true">
              {#each bytes.subarray(from, from + HALF_BYTES) as byte, place (place)}
                {const leaf = $derived(leafAt(leaves, from + place))}
                <span
                  data-offset={from + place}
                  data-field={leaf < 0 ? undefined : tintOf(leaves[leaf]!.span.kind)}
                  data-lit={leaf >= 0 && leaf === litLeaf ? '' : undefined}
                >
                  {asciiOf(byte)}
                </span>
              {/each}
            </span>
          </div>
        {/each}
      </div>
    </div>

    {#if leaves.length}
      <FieldList
        {leaves}
        selected={leafAt(leaves, at)}
        lit={litLeaf}
        heightPx={rowsMax * ROW_PX}
        onselect={select}
        onpoint={(leaf) => (pointed = leaf)}
      />
    {/if}
  </div>

  {#if onwrite && bytes.length}
    <ByteEditor offset={base + at} byte={bytes[at]!} onwrite={(value) => onwrite(at, value)} />
  {/if}
</div>

<style>
.hex {
  container: hex / inline-size;
  font-variant-numeric: tabular-nums;
}

.grid {
  isolation: isolate; /* avoids repainting while other elements move */
  overflow: auto;
  border-block: 1px solid var(--line);
}

/* Until a script can scroll, snapping keeps the selected byte and its field in view. */
:global(astro-island[ssr]) .body > :global(*) {
  scroll-snap-type: y mandatory;
}

:global(astro-island[ssr]) .body :global(:is([data-selected], li[data-lit])) {
  scroll-snap-align: end;
}

/* The field list goes beside the bytes if there is room, and otherwise below. */
.body[data-fields] {
  display: grid;
  grid-template-columns: 80ch minmax(14rem, 1fr);
  align-items: start;
  gap: 0 var(--space-4);
}

.all {
  position: relative;
  height: calc(round(up, var(--halves) / 2, 1) * var(--row));
}

/* Each row has two halves, side by side or, on a phone, stacked. */
.half {
  --halves: 0; /* if inherited, every byte would be restyled as the file grows */
  --x: mod(var(--half), 2);
  display: contents;
}

.offset,
.bytes,
.characters {
  position: absolute;
  top: calc(round(down, var(--half) / 2, 1) * var(--row));
  height: var(--row);
  line-height: var(--row);
  white-space: nowrap;
}

.offset {
  left: 0;
  width: 7ch;
  color: var(--ink-soft);
}

.half[data-odd] .offset {
  display: none;
}

.bytes {
  left: calc(8ch + var(--x) * (8 * 3.25ch + 1ch));
  display: flex;
}

.characters {
  left: calc(8ch + 2 * (8 * 3.25ch + 1ch) + var(--x) * 8.5ch);
  display: flex;
  color: var(--ink-soft);
}

.characters span {
  width: 1ch;
  text-align: center;
  cursor: pointer;
}

.byte {
  width: 3.25ch;
  height: calc(var(--row) - 4px);
  margin-block: 2px;
  line-height: calc(var(--row) - 6px);
  text-align: center;
  border-bottom: 2px solid transparent;
  cursor: pointer;
}

/* Bytes that cannot be parsed as any field. */
[data-field='corrupt'] {
  --tint: var(--c-corrupt-wash);
  --tint-ink: var(--c-corrupt);
}

[data-field] {
  background: var(--tint);
  color: var(--tint-ink);
}

.byte[data-concept='durable'] {
  border-bottom-color: var(--tone);
}

.byte[data-concept='volatile'] {
  border-bottom: 2px dashed var(--tone);
}

.byte[data-concept='lost'] {
  color: var(--tone);
  text-decoration-line: line-through;
}

.byte[data-concept='corrupt'] {
  text-decoration-line: underline; /* concepts.css makes it wavy */
  text-underline-offset: 2px;
}

.byte[data-event] {
  box-shadow: inset 0 2px var(--c-current);
}

.bytes [data-lit],
.characters [data-lit] {
  background: var(--tint-ink);
  color: var(--tint);
}

.bytes [data-field='corrupt'][data-lit],
.characters [data-field='corrupt'][data-lit] {
  background: var(--tint);
  box-shadow: inset 0 -3px var(--tint-ink);
  color: var(--tint-ink);
}

.byte[data-selected] {
  outline: 2px solid var(--ink);
  outline-offset: -1px;
  scroll-margin-block: 2px;
}

@container hex (width < 54rem) {
  .body[data-fields] {
    grid-template-columns: 1fr;
  }
}

@container hex (width < 640px) {
  .all {
    height: calc(var(--halves) * var(--row));
  }
  .half {
    --x: 0;
  }
  .offset,
  .bytes,
  .characters {
    top: calc(var(--half) * var(--row));
  }
  .half[data-odd] .offset {
    display: block;
  }
  .offset {
    width: 6ch;
    font-size: var(--text-min);
  }
  .bytes {
    left: 6ch;
  }
  .byte {
    width: 3ch;
  }
  .characters {
    left: calc(6ch + 8 * 3ch + 0.75ch);
  }
}
</style>

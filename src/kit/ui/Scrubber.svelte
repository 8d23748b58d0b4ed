<script lang="ts" module>
import type { Step } from '../play/steps.ts';
import type { Scale } from './slider-scale.ts';

export interface ScrubberParts {
  readonly label: string;
  readonly valueText: string;
  readonly scale: Scale;
  readonly onresize?: (linePx: number) => void;
  /** Receives the value at which a press or a drag has ended. */
  readonly onrelease?: (value: number) => void;
  /** Set if the slider names its steps, or counts them, below its line. */
  readonly hasLabels?: boolean;
  /** The step that the slider marks, and its label if there is no room for all names. */
  readonly current?: { readonly step: Step; readonly label: string } | undefined;
  /** Makes a drag stop at every event, as Shift does. */
  readonly dragsByEvents?: boolean;
  /** Set if the names of later steps would answer a prediction. */
  readonly hidesLaterNames?: boolean;
}
</script>

<script lang="ts">
// The slider of the playback controls. Its styles are in src/kit/styles/figure.css.
//
// It follows the pointer itself, because a range input moves at a touch that becomes a scroll, and
// on iOS ignores a drag that begins beside the thumb. `input` serves only assistive technology.
import { flushSync } from 'svelte';
import type { Playback } from '../play/playback.svelte.ts';
import Prose from './Prose.svelte';
import { drawnMarks } from './scrubber-marks.ts';
import { namesFit, PHONE_LINE_PX, type Segment, segmentOf } from './slider-layout.ts';
import type { Gesture } from './slider-scale.ts';

interface Props extends ScrubberParts {
  player: Playback;
  tabindex: number;
}
let {
  player,
  tabindex,
  label,
  valueText,
  scale,
  onresize,
  onrelease,
  hasLabels = false,
  current,
  dragsByEvents = false,
  hidesLaterNames = false,
}: Props = $props();

/** A pointer that has moved this far is dragging. */
const DRAG_PX = 6;
/** iOS fires the `input` of a tap after the finger has left. */
const LATE_INPUT_MS = 500;
const OPENING = { duration: 250, easing: 'ease-out' };

let line: HTMLElement;
let action: HTMLElement;
let input: HTMLInputElement;
let linePx = $state(PHONE_LINE_PX);
let grabbed: { readonly x: number; readonly y: number; isDragging: boolean } | undefined;
let releasedMs = -Infinity;

const { min, max, value, segments } = $derived(scale);
const fractionOf = (at: number): number => (at - min) / Math.max(max - min, 1);
/** During playback, the slider moves by whole pixels, so that most frames need not repaint it. */
const drawn = $derived.by(() => {
  const perPx = Math.max(max - min, 1) / Math.max(linePx, 1);
  return player.playing ? min + Math.floor((value - min) / perPx) * perPx : value;
});
const marks = $derived(
  player.marks
    .filter(({ cursor }) => cursor > player.start)
    .map(({ kind, cursor }) => ({ kind, cursor: scale.valueAt(cursor) }))
    .filter(({ kind, cursor }) => cursor <= max && (kind !== 'action' || !isInSegments(cursor))),
);
const nameOf = ({ steps }: Segment): string | undefined => steps.at(-1)?.name;
const marked = $derived(segmentOf(segments, current?.step));
const passedCount = $derived(segments.filter(({ to }) => to * max <= value + 1).length);
const showsNames = $derived((marked || !current) && namesFit(segments, linePx));
/** The part of the line that the segments cover. */
const [left, right] = $derived([segments[0]?.from ?? 0, segments.at(-1)?.to ?? 1]);
const named = $derived(
  hidesLaterNames ? segments.slice(0, segments.indexOf(marked as Segment) + 1) : segments,
);

function isInSegments(at: number): boolean {
  return segments.some(({ from, to }) => from <= fractionOf(at) && fractionOf(at) <= to);
}

function resize(px: number): void {
  linePx = px;
  onresize?.(px);
}

function valueUnder({ clientX }: PointerEvent): number {
  const { x, width } = line.getBoundingClientRect();
  return Math.round(min + Math.min(Math.max((clientX - x) / width, 0), 1) * (max - min));
}

function move(event: PointerEvent, gesture: Gesture): void {
  if (!player.isScrubbing) player.pause();
  player.isScrubbing = true;
  scale.move(valueUnder(event), event.shiftKey ? 'drag by events' : gesture);
}

/** A finger may be about to scroll the page, so it acts only once it moves sideways or lifts. */
function grab(event: PointerEvent): void {
  if (event.button !== 0) return;
  grabbed = { x: event.clientX, y: event.clientY, isDragging: false };
  if (event.pointerType !== 'mouse') return;
  input.setPointerCapture(event.pointerId);
  move(event, 'press');
}

function follow(event: PointerEvent): void {
  if (!grabbed) return;
  const verticalPx = player.isScrubbing ? 0 : Math.abs(event.clientY - grabbed.y);
  grabbed.isDragging ||= Math.abs(event.clientX - grabbed.x) > Math.max(DRAG_PX, verticalPx);
  if (grabbed.isDragging) move(event, dragsByEvents ? 'drag by events' : 'drag');
}

function release(event: PointerEvent): void {
  const isLifted = grabbed && event.type === 'pointerup';
  if (isLifted && !player.isScrubbing) move(event, 'press');
  [grabbed, releasedMs, player.isScrubbing] = [undefined, event.timeStamp, false];
  if (isLifted) open(valueUnder(event));
}

/** If the release has opened an action, its segments grow from the thumb's earlier place. */
function open(releasedAt: number): void {
  const [before, from] = [scale, fractionOf(value)];
  flushSync(() => onrelease?.(releasedAt));
  if (scale === before || player.isStill) return;
  action.animate([{ offset: 0, left: `${from * 100}%`, width: 0 }], OPENING);
  input.animate([{ offset: 0, translate: `${(from - fractionOf(value)) * linePx}px` }], OPENING);
}

function oninput({ timeStamp }: Event): void {
  if (!grabbed && timeStamp - releasedMs > LATE_INPUT_MS) scale.move(input.valueAsNumber, 'nudge');
  input.valueAsNumber = scale.value;
}
</script>

<div class="scrubber" data-labeled={hasLabels ? '' : undefined}>
  <div class="scrubber-line" bind:this={line} bind:clientWidth={null, resize}>
    <span class="scrubber-past" style:width="{Math.min(fractionOf(drawn), 1) * 100}%"></span>
    <span
      class="scrubber-action"
      style:left="{left * 100}%"
      style:width="{(right - left) * 100}%"
      bind:this={action}
    >
      {#each segments as { from, to }, nth (nth)}
        <span
          class="scrubber-segment"
          style:left="{((from - left) / (right - left)) * 100}%"
          style:width="{((to - from) / (right - left)) * 100}%"
          data-current={segments[nth] === marked ? '' : undefined}
          data-ahead={segments[nth] !== marked && nth >= passedCount ? '' : undefined}
        ></span>
      {/each}
    </span>
    {#each drawnMarks(marks, max - min, linePx) as { kind, cursor }, place (place)}
      <span class="scrubber-mark" data-kind={kind} style:left="{fractionOf(cursor) * 100}%"></span>
    {/each}
    {#if showsNames}
      {#each named as segment, nth (nth)}
        <button
          class="scrubber-name"
          type="button"
          tabindex="-1"
          aria-label="Step {nth + 1}: {nameOf(segment)}"
          aria-current={segment === marked ? 'step' : undefined}
          style:left="{segment.from * 100}%"
          style:width="{(segment.to - segment.from) * 100}%"
          onclick={() => scale.move(Math.floor(segment.to * max), 'press')}
        >
          <Prose text={nameOf(segment)} />
        </button>
      {/each}
    {:else if current}
      {const at = $derived(marked ? (marked.from + marked.to) / 2 : fractionOf(value))}
      <span class="scrubber-label" aria-hidden="true" style:--at="{at * 100}%">
        <Prose text={current.label} />
      </span>
    {/if}
  </div>
  <input
    class="scrubber-range"
    type="range"
    {min}
    {max}
    value={Math.round(drawn)}
    data-control="scrubber"
    {tabindex}
    aria-label={label}
    aria-valuetext={valueText}
    bind:this={input}
    {oninput}
    onpointerdown={grab}
    onpointermove={follow}
    onpointerup={release}
    onpointercancel={release}
  />
</div>

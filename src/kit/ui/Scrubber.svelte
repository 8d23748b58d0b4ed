<script lang="ts" module>
import type { Step } from '../play/steps.ts';
import type { Scale } from './slider-scale.ts';

export interface ScrubberParts {
  readonly label: string;
  readonly valueText: string;
  readonly scale: Scale;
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
import type { Playback } from '../play/playback.svelte.ts';
import Prose from './Prose.svelte';
import { drawnMarks } from './scrubber-marks.ts';
import { type Gesture, type Segment, segmentOf } from './slider-scale.ts';

interface Props extends ScrubberParts {
  player: Playback;
  tabindex: number;
}
let {
  player,
  tabindex,
  label,
  valueText,
  scale: latest,
  hasLabels = false,
  current,
  dragsByEvents = false,
  hidesLaterNames = false,
}: Props = $props();

/** The average width of a name's letters, and the least space between two names. */
const LETTER_PX = 5.6;
const NAME_GAP_PX = 6;
/** A narrower line, as on a phone, has only the current name. */
const NAMES_PX_MIN = 210;
/** A pointer that has moved this far is dragging. */
const DRAG_PX = 6;

/** Width of the line. The initial value suits a phone, and applies until it is measured. */
let linePx = $state(130);
/** The scale holds still during a drag, unless the drag makes a press. */
let held: Scale | undefined = $state.raw();
let grabbedX = 0;
let gesture: Gesture = 'nudge';

const scale = $derived(held && !held.isStale ? held : latest);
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
const passedCount = $derived(segments.filter(({ to }) => to * max <= value).length);
const showsNames = $derived(
  linePx >= NAMES_PX_MIN &&
    segments.length > 0 &&
    segments.every(
      (one) => (nameOf(one)?.length ?? Infinity) * LETTER_PX + NAME_GAP_PX <= widthOf(one),
    ),
);
const named = $derived(
  hidesLaterNames ? segments.slice(0, segments.indexOf(marked as Segment) + 1) : segments,
);

function widthOf({ from, to }: Segment): number {
  return (to - from) * linePx;
}

function isInSegments(at: number): boolean {
  return segments.some(({ from, to }) => from <= fractionOf(at) && fractionOf(at) <= to);
}

function scrub({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
  if (player.isScrubbing) held = scale;
  scale.move(input.valueAsNumber, gesture);
  input.valueAsNumber = scale.value;
}

function grab({ shiftKey, clientX }: PointerEvent): void {
  [held, grabbedX] = [latest, clientX];
  gesture = shiftKey ? 'drag by events' : 'press';
  player.pause();
  player.isScrubbing = true;
}

function follow({ shiftKey, clientX }: PointerEvent): void {
  if (!player.isScrubbing || (gesture === 'press' && Math.abs(clientX - grabbedX) < DRAG_PX))
    return;
  gesture = shiftKey || dragsByEvents ? 'drag by events' : 'drag';
}

function release(): void {
  [held, gesture] = [undefined, 'nudge'];
  player.isScrubbing = false;
}
</script>

<div class="scrubber" data-labeled={hasLabels ? '' : undefined}>
  <div class="scrubber-line" bind:clientWidth={linePx}>
    <span class="scrubber-past" style:width="{Math.min(fractionOf(drawn), 1) * 100}%"></span>
    {#each segments as { from, to }, nth (nth)}
      <span
        class="scrubber-segment"
        style:left="{from * 100}%"
        style:width="{(to - from) * 100}%"
        data-current={segments[nth] === marked ? '' : undefined}
        data-ahead={segments[nth] !== marked && nth >= passedCount ? '' : undefined}
      ></span>
    {/each}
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
      {const at = $derived(
        segments.length === 1 ? 0.5 : marked ? (marked.from + marked.to) / 2 : fractionOf(value),
      )}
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
    oninput={scrub}
    onpointerdown={grab}
    onpointermove={follow}
    onpointerup={release}
    onpointercancel={release}
  />
</div>

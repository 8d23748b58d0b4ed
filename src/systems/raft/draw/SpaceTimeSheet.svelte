<script lang="ts">
// The sheet of a space-time diagram: bands, messages and a ruler for one time interval, translated
// as a whole to the visible position.
import type { Snippet } from 'svelte';
import { nearestLine } from '../../../kit/draw/nearest-line.ts';
import { rove } from '../../../kit/draw/roving.ts';
import { messageText } from '../labels.ts';
import type { MessageView } from '../projection/network.ts';
import type { RaftState } from '../projection/state.ts';
import type { Selection } from './selection.ts';
import {
  bandsOf,
  lanePlace,
  type MessageLayout,
  type Sheet,
  sheetSize,
  ticksOf,
} from './space-time.ts';

interface Props {
  sheet: Sheet;
  layout: MessageLayout;
  cluster: RaftState;
  messages: readonly MessageView[];
  nowTicks: number;
  /** The time interval that is laid out. */
  fromTicks: number;
  toTicks: number;
  /** Position on the time axis at which the visible window starts. */
  seenFrom: number;
  selected: Selection | undefined;
  onselect: ((selection: Selection | undefined) => void) | undefined;
  besides: Snippet<[sheet: Sheet]> | undefined;
}
let {
  sheet,
  layout,
  cluster,
  messages,
  nowTicks,
  fromTicks,
  toTicks,
  seenFrom,
  selected,
  onselect,
  besides,
}: Props = $props();

/** An SVG outline for each kind of message, centered on (0, 0). */
const MESSAGE_SHAPES: Readonly<Record<MessageView['kind'], string>> = {
  election: 'M0-7.5L7.5 0L0 7.5L-7.5 0Z',
  entries: 'M-5.5-5.5H5.5V5.5H-5.5Z',
  heartbeat: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0Z',
  snapshot: 'M-8-6H8V6H-8ZM-8-1.5H8',
  client: 'M-6 5.5L0-6.5L6 5.5Z',
  other: 'M-5 0L0-5L5 0L0 5ZM-5-5L5 5',
};

let root: SVGSVGElement | undefined = $state();
let stop = $state(0);

const lanes = $derived(sheet.lanes);
const isAcross = $derived(sheet.direction === 'across');
const stopNow = $derived(
  messages.some(({ id }) => id === stop) ? stop : (messages.at(-1)?.id ?? 0),
);
const flying = $derived(messages.filter(({ fate }) => fate === 'flying'));

const move = $derived.by(() => {
  const by = (fromTicks * sheet.scale - seenFrom).toFixed(1);
  return isAcross ? `translate3d(${by}px, 0, 0)` : `translate3d(0, ${by}px, 0)`;
});

const size = $derived.by(() => {
  const length = (toTicks - fromTicks) * sheet.scale;
  const across = sheetSize(sheet);
  return isAcross ? { width: length, height: across } : { width: across, height: length };
});

const viewBox = $derived.by(() => {
  const from = fromTicks * sheet.scale;
  const { width, height } = size;
  return isAcross ? `${from} 0 ${width} ${height}` : `0 ${from} ${width} ${height}`;
});

const isSelected = (id: number) => selected?.kind === 'message' && selected.id === id;

function select(id: number): void {
  onselect?.(isSelected(id) ? undefined : { kind: 'message', id });
}

function onclick(event: MouseEvent, id: number): void {
  const { message } = nearestLine(event, '.sheet .reach')?.dataset ?? {};
  select(message ? Number(message) : id);
}

function onkeydown(event: KeyboardEvent, id: number): void {
  if (event.key === 'Enter' || event.key === ' ') {
    event.preventDefault();
    select(id);
  } else if (onselect) rove(event, root, 'row', '[data-stop]');
}

/** Returns the position of the head of an in-flight message. */
function headOf(sheet: Sheet, from: number, to: number, sentAt: number, dueAt: number): string {
  const part =
    dueAt <= sentAt ? 1 : Math.min(1, Math.max(0, (nowTicks - sentAt) / (dueAt - sentAt)));
  const along = (sentAt + (dueAt - sentAt) * part) * sheet.scale;
  const a = lanePlace(sheet, from);
  const lane = a + (lanePlace(sheet, to) - a) * part;
  return isAcross
    ? `translate(${along.toFixed(1)} ${lane.toFixed(1)})`
    : `translate(${lane.toFixed(1)} ${along.toFixed(1)})`;
}
</script>

<svg
  class="sheet"
  width={size.width}
  height={size.height}
  {viewBox}
  role="group"
  aria-label="Messages along time"
  style:transform={move}
  bind:this={root}
>
  {#each ticksOf(sheet, fromTicks, toTicks) as tick (tick)}
    {const along = $derived(tick * sheet.scale)}
    {#if isAcross}
      <path class="tick" d="M{along} 0V{sheetSize(sheet)}" />
      <text class="mono time" x={along + 3} y={sheetSize(sheet) - 3}>{tick / 1000} ms</text>
    {:else}
      <path class="tick" d="M0 {along}H{sheetSize(sheet)}" />
      <text class="mono time" x={sheetSize(sheet)} y={along - 3} text-anchor="end">
        {tick / 1000} ms
      </text>
    {/if}
  {/each}
  {#each lanes as id (id)}
    {const lane = $derived(lanePlace(sheet, id))}
    {const [from, to] = $derived([fromTicks * sheet.scale, toTicks * sheet.scale])}
    <path class="lane" d={isAcross ? `M${from} ${lane}H${to}` : `M${lane} ${from}V${to}`} />
  {/each}
  {#each cluster.nodes as node (node.id)}
    {#each bandsOf(sheet, node, fromTicks, cluster.nowTicks) as band (band.key)}
      <g class="band" data-node={band.node} data-role={band.role} data-machine={band.machine}>
        {#if band.machine === 'down' || band.machine === 'off'}
          <path
            class="cross-out"
            d={isAcross
              ? `M${band.at - 6} ${band.lane - 6}l12 12m0-12l-12 12`
              : `M${band.lane - 6} ${band.at - 6}l12 12m0-12l-12 12`}
          />
        {:else if isAcross}
          <rect x={band.at} y={band.lane - 5} width={band.length} height="10" />
        {:else}
          <rect x={band.lane - 5} y={band.at} width="10" height={band.length} />
        {/if}
      </g>
    {/each}
  {/each}
  {#each layout.groups(messages, fromTicks, toTicks) as group (group.key)}
    <g>
      {#each group.shapes as shape (shape.key)}
        {const { message } = $derived(shape)}
        <!-- Without a tabindex, an SVG element that listens for focus becomes a tab stop. -->
        <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (an image unless it can be picked) -->
        <g
          class="message"
          data-kind={message.kind}
          data-reply={message.isReply ? '' : undefined}
          data-fate={message.fate}
          data-selected={isSelected(message.id) ? '' : undefined}
          data-stop={onselect ? '' : undefined}
          role={onselect ? 'button' : 'img'}
          tabindex={onselect && stopNow === message.id ? 0 : -1}
          aria-label={messageText(message)}
          aria-pressed={onselect ? isSelected(message.id) : undefined}
          onclick={(event) => onclick(event, message.id)}
          onfocus={() => (stop = message.id)}
          onkeydown={(event) => onkeydown(event, message.id)}
        >
          {#if onselect}<path
              class="reach"
              data-message={message.id}
              d={shape.d || shape.rest}
            />{/if}
          {#if shape.rest}<path class="rest" d={shape.rest} />{/if}
          {#if shape.d}<path class="way" d={shape.d} />{/if}
        </g>
      {/each}
    </g>
  {/each}
  <g>
    {#each flying as { id, kind, isReply, from, to, sentAtTicks, arrivesAtTicks } (id)}
      {#if lanes.includes(from) && lanes.includes(to)}
        <g
          class="message head"
          data-kind={kind}
          data-reply={isReply ? '' : undefined}
          transform={headOf(sheet, from, to, sentAtTicks, arrivesAtTicks)}
        >
          <path class="mark" d={MESSAGE_SHAPES[kind]} />
        </g>
      {/if}
    {/each}
  </g>
  <!-- Drawn above the messages, whose lines would otherwise cross its text. -->
  <g class="besides">{@render besides?.(sheet)}</g>
  {#each cluster.nodes as node (node.id)}
    {#each bandsOf(sheet, node, fromTicks, cluster.nowTicks) as band (band.key)}
      {#if band.label && isAcross}
        <text class="mono term" x={band.at + 7} y={band.lane - 11}>{band.label}</text>
      {:else if band.label}
        <text class="mono term" x={band.lane + 11} y={band.at + 16}>{band.label.slice(5)}</text>
      {/if}
    {/each}
  {/each}
</svg>

<style>
.sheet {
  max-width: none;
  will-change: transform;
  overflow: visible;
}

.tick {
  stroke: var(--line);
  stroke-width: 1;
  stroke-dasharray: 2 4;
}

.time {
  fill: var(--ink-soft);
  font-size: 12px;
}

.besides {
  pointer-events: none;
}

.lane {
  stroke: var(--line);
  stroke-width: 1.5;
}

.band rect {
  fill: var(--tone);
  stroke: none;
}

.band[data-role='follower'] rect {
  fill-opacity: 0.28;
}

.band:is([data-role='candidate'], [data-role='pre-candidate']) rect {
  fill: var(--surface);
  stroke: var(--r-candidate);
  stroke-width: 2;
}

.band[data-role='pre-candidate'] rect {
  stroke-dasharray: 3 3;
}

.band[data-machine='paused'] rect {
  fill-opacity: 0.1;
  stroke: var(--tone);
  stroke-width: 1;
  stroke-dasharray: 2 4;
}

.cross-out {
  fill: none;
  stroke: var(--c-lost);
  stroke-width: 2.5;
}

.term {
  font-size: 12px;
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 9px; /* also hides the messages between the words */
  stroke-linejoin: round;
}

.way,
.rest,
.reach {
  fill: none;
  stroke: var(--m);
  stroke-width: 1.6;
}

.message[data-kind='heartbeat'] .way {
  stroke-width: 1;
}

.message[data-reply] .way {
  stroke-dasharray: 5 2.5;
}

.rest {
  stroke-dasharray: 1.5 4;
}

.message[data-fate='dropped'] .way {
  stroke: var(--c-corrupt);
  stroke-dasharray: none;
}

.reach {
  stroke: transparent;
  stroke-width: 16;
  pointer-events: stroke;
}

@media (pointer: coarse) {
  .reach {
    stroke-width: 28;
  }
}

.message[data-stop] {
  cursor: pointer;
  outline: none;
}

.message:is(:focus-visible, :hover) .way,
.message[data-selected] .way {
  stroke-width: 3.5;
}

.message:focus-visible .reach {
  stroke: color-mix(in srgb, var(--c-current) 35%, transparent);
}

.message[data-selected] .reach {
  stroke: var(--c-current-wash);
}

.head {
  pointer-events: none;
}

.mark {
  fill: var(--m);
  stroke: var(--m);
  stroke-width: 2;
}

[data-reply] .mark {
  fill: var(--surface);
}
</style>

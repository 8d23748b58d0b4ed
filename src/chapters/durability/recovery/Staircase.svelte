<script lang="ts">
// A step chart of three counts at every event of a run: writes requested, writes acknowledged as
// durable, and writes that survive a power cut there. The third count must lie between the other
// two; otherwise the durability guarantee was violated.
import type { Outcome } from './outcome.ts';
import type { Steps } from './verdict.ts';

interface Props {
  steps: Steps;
  outcomes: readonly (Outcome | undefined)[];
  cursor: number;
  onseek: (cursor: number) => void;
}
let { steps, outcomes, cursor, onseek }: Props = $props();

const count = $derived(steps.asked.length);
const top = $derived(Math.max(...steps.asked, 4));
/** Includes half a unit of padding above and below. */
const height = $derived(top + 1);
const y = (writes: number) => top + 0.5 - writes;

const line = (values: readonly number[]) =>
  values
    .map((value, at) => `${at === 0 ? 'M0' : ''} ${at === 0 ? y(value) : `V${y(value)}`} h1`)
    .join('');
const area = $derived(`${line(steps.promised)} V${y(0)} H0 Z`);
const survivors = $derived(
  outcomes
    .map((outcome, at) => (outcome?.kept ? `M${at} ${y(outcome.survived ?? 0)}h1` : ''))
    .join(''),
);
const broken = $derived(
  outcomes.flatMap((outcome, at) =>
    outcome && !outcome.kept ? [`M${at} ${y(outcome.survived ?? 0)}h1`] : [],
  ),
);
const spoken = $derived(
  `${count} crash points. ${outcomes.filter((outcome) => outcome?.kept).length} keep every guarantee, ` +
    `${broken.length} break one.`,
);

let down = false;
function seek(event: PointerEvent): void {
  const { left, width } = (event.currentTarget as HTMLElement).getBoundingClientRect();
  const at = Math.floor(((event.clientX - left) / width) * count);
  onseek(Math.min(Math.max(at, 0), count - 1));
}
function onpointerdown(event: PointerEvent): void {
  down = true;
  (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
  seek(event);
}
function onpointermove(event: PointerEvent): void {
  if (down) seek(event);
}
const release = () => (down = false);
</script>

<div class="staircase">
  <div class="scale" aria-hidden="true">
    <span>{top}</span>
    <span>0</span>
  </div>
  <div
    class="chart"
    role="img"
    aria-label={spoken}
    data-known={outcomes.filter((outcome) => outcome !== undefined).length}
    {onpointerdown}
    {onpointermove}
    onpointerup={release}
    onpointercancel={release}
  >
    <svg viewBox="0 0 {count} {height}" preserveAspectRatio="none" aria-hidden="true">
      <path class="promised" d={area} />
      <path class="promised-edge" d={line(steps.promised)} />
      <path class="asked" d={line(steps.asked)} />
      <path class="survivors" d={survivors} />
      <path class="broken" d={broken.join('')} />
      <rect class="here" x={cursor} y="0" width="1" {height} />
    </svg>
    <span class="handle" style:--at={(cursor + 0.5) / count}></span>
  </div>
  <div class="ticks" aria-hidden="true">
    {#each steps.durable as { at, writes } (at)}
      <span style:--at={at / count}>
        {writes.length === 1 ? writes[0] : `${writes[0]}–${writes.at(-1)}`}
      </span>
    {/each}
  </div>
  <p class="legend">
    <span class="key" data-key="asked">requested</span>
    <span class="key" data-key="promised">acknowledged as durable</span>
    <span class="key" data-key="survivors">survives a power cut here</span>
    {#if broken.length > 0}<span class="key" data-key="broken">broken guarantee</span>{/if}
    <span class="key" data-key="tick">becomes durable here</span>
  </p>
</div>

<style>
.staircase {
  display: grid;
  grid-template-columns: 1.25rem minmax(0, 1fr);
  gap: 0 var(--space-1);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.scale {
  display: flex;
  flex-direction: column;
  justify-content: space-between;
  font-family: var(--font-mono);
  text-align: end;
}

.chart {
  position: relative;
  height: 7rem;
  border-block-end: 1px solid var(--line-strong);
  cursor: ew-resize;
  touch-action: pan-y;
}

svg {
  width: 100%;
  height: 100%;
}

path,
rect {
  fill: none;
  vector-effect: non-scaling-stroke;
}

.promised {
  fill: var(--c-durable-wash);
}

.promised-edge {
  stroke: var(--c-durable);
  stroke-width: 1.5px;
}

.asked {
  stroke: var(--c-volatile);
  stroke-width: 1.5px;
  stroke-dasharray: 5 3;
}

.survivors {
  stroke: var(--ink);
  stroke-width: 4px;
}

.broken {
  stroke: var(--c-corrupt);
  stroke-width: 4px;
}

.here {
  fill: var(--c-current);
  opacity: 0.85;
}

.handle {
  position: absolute;
  inset-block-end: -7px;
  left: calc(var(--at) * 100%);
  width: 13px;
  height: 13px;
  margin-inline-start: -6.5px;
  background: var(--c-current);
  border: 2px solid var(--surface);
  rotate: 45deg;
}

.ticks {
  position: relative;
  grid-column: 2;
  height: 1.5rem;
  font-family: var(--font-mono);
}

.ticks span {
  position: absolute;
  top: 3px;
  left: calc(var(--at) * 100%);
  padding-inline-start: 4px;
  border-inline-start: 3px solid var(--c-durable);
  line-height: 1.2;
  white-space: nowrap;
  color: var(--ink);
}

@container figure (width < 40rem) {
  .ticks span {
    padding-inline-start: 2px;
    letter-spacing: -0.08em;
  }
}

.legend {
  display: flex;
  flex-wrap: wrap;
  grid-column: 2;
  gap: 0 var(--space-4);
  margin: 0;
}

.key::before {
  display: inline-block;
  width: 1.1rem;
  height: 0;
  margin-inline-end: 0.4em;
  vertical-align: middle;
  content: '';
  border-top: 2px dashed var(--c-volatile);
}

.key[data-key='promised']::before {
  height: 0.6rem;
  background: var(--c-durable-wash);
  border-top: 2px solid var(--c-durable);
}

.key[data-key='survivors']::before {
  border-top: 4px solid var(--ink);
}

.key[data-key='broken']::before {
  border-top: 4px solid var(--c-corrupt);
}

.key[data-key='tick']::before {
  width: 0;
  height: 0.8rem;
  border-top: 0;
  border-inline-start: 3px solid var(--c-durable);
}
</style>

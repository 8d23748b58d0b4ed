<script lang="ts">
// Draws a client history above the single copy that would have to explain it. Each value has a
// color, so a read fits if it touches its own. The reader drags the instant of each put.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent } from '../../../kit/text/format.ts';
import { callText, endOf, within } from './calls.ts';
import type { editor } from './scenario.ts';
import { copyOf, zonesOf } from './single-copy.ts';
import VerdictStamp from './VerdictStamp.svelte';

let { player, selected }: { player: PlayerOf<typeof editor>; selected?: number } = $props();

const AXIS_MS_MIN = 15;
const HUES: Record<string, number> = { 1: 250, 2: 75 };
const KEY_MS: Record<string, number> = { ArrowLeft: -0.5, ArrowRight: 0.5, Home: -99, End: 99 };

let axis: HTMLElement;
let dragged: { put: number; ms: number } | undefined = $state();

const { calls, verdict } = $derived(player.state);
const lanes = $derived([...new Set(calls.map(({ client }) => client))]);
const endMs = $derived(Math.max(AXIS_MS_MIN, ...calls.map(endOf)));
const zone = $derived(player.entry?.event.type === 'copy.sweep' && player.entry.event.zone);
const instants = $derived.by(() => {
  const { state, leg } = player;
  if (dragged) return state.instants.with(dragged.put, dragged.ms);
  if (!leg?.before.instants.length) return state.instants;
  const fromMs = zone ? zone.fromMs : leg.before.instants[1]!;
  return state.instants.with(1, fromMs + leg.progress * (state.instants[1]! - fromMs));
});
const { spans, wrong } = $derived(copyOf(calls, instants));
const zones = $derived(verdict || zone ? zonesOf(calls, instants[0]!) : []);
const sweptMs = $derived(verdict ? endMs : instants[1]!);

const extent = (fromMs: number, toMs: number) =>
  `left: ${cssPercent(fromMs, endMs)}; width: ${cssPercent(Math.min(toMs, endMs) - fromMs, endMs)}`;

/** Moves the instant of the pressed put, or else of the second put, to the pointer. */
function drag({ clientX, target, pointerId, pointerType, button, type }: PointerEvent): void {
  const pressed = (target as Element).closest<HTMLElement>('[data-put]')?.dataset['put'];
  const mayScroll = type === 'pointerdown' && pointerType === 'touch' && !pressed;
  if (!dragged && (button !== 0 || mayScroll)) return;
  const { x, width } = axis.getBoundingClientRect();
  const put = dragged?.put ?? Number(pressed ?? 1);
  axis.setPointerCapture(pointerId);
  player.pause();
  dragged = { put, ms: within(calls[put]!, (endMs * (clientX - x)) / width) };
  if (type === 'pointerup') place(put, dragged.ms);
}

function place(put: number, ms: number): void {
  dragged = undefined;
  player.act({ do: 'place', put, tenths: Math.round(10 * within(calls[put]!, ms)) });
  player.seek(player.length);
}

function nudge(event: KeyboardEvent, put: number): void {
  if (!KEY_MS[event.key] || event.shiftKey) return;
  event.preventDefault();
  place(put, instants[put]! + KEY_MS[event.key]!);
}
</script>

<VerdictStamp {verdict} />
<div class="sheet" style:--lanes={lanes.length}>
  {#each lanes as name (name)}<p>client <b>{name}</b></p>{/each}
  <p><b>single copy</b></p>
  <p>instants tried</p>
  <!-- svelte-ignore a11y_no_static_element_interactions (the sliders inside take the keys) -->
  <div
    class="time"
    bind:this={axis}
    onpointerdown={drag}
    onpointermove={drag}
    onpointerup={drag}
    onpointercancel={() => (dragged = undefined)}
  >
    <div class="copy" data-part="copy">
      {#each spans.slice(1) as { value, fromMs, toMs }, nth (nth)}
        <div class="ui-extent" style={extent(fromMs, toMs)} style:--hue={HUES[value!]}>
          <b class="value entry-card ui-center">x = {value}</b>
        </div>
      {/each}
    </div>
    {#each calls as call, nth (nth)}
      {const isWrong = $derived(wrong.includes(call))}
      <div
        class={['bar entry-card ui-center', { isWrong, selected: nth === selected }]}
        data-put={call.kind === 'put' ? nth : undefined}
        style={extent(call.fromMs, endOf(call))}
        style:--lane={lanes.indexOf(call.client)}
        style:--hue={HUES[call.value ?? '']}
      >
        <b class="ui-label">
          {callText(call).slice(3)}{call.toMs === null ? ', no response' : ''}
          <span class="sr-only">
            by client {call.client}, from {call.fromMs} to {endOf(call)} ms
          </span>
        </b>
        {#if call.kind === 'get'}{isWrong ? 'wrong' : 'fits'}{/if}
      </div>
    {/each}
    {#each instants as ms, put (put)}
      <div
        class="instant"
        role="slider"
        tabindex={put === 1 || selected !== undefined ? 0 : -1}
        aria-label="The instant at which x becomes {calls[put]!.value}, in milliseconds"
        aria-valuemin={calls[put]!.fromMs}
        aria-valuemax={endOf(calls[put]!)}
        aria-valuenow={Number(ms.toFixed(1))}
        data-put={put}
        style:--accent={put === 0 ? 'var(--ink-soft)' : undefined}
        style:left={cssPercent(ms, endMs)}
        style:--lane={lanes.indexOf(calls[put]!.client)}
        onkeydown={(event) => nudge(event, put)}
      ></div>
    {/each}
    <div class="zones" data-part="zones">
      {#each zones.filter(({ fromMs }) => fromMs < sweptMs) as zone (zone.fromMs)}
        <b
          class={['ui-extent ui-center', { isWrong: zone.wrong.length > 0 }]}
          style={extent(zone.fromMs - 0.05, Math.min(zone.toMs + 0.05, sweptMs))}
        >
          {[...new Set(zone.wrong.map(({ client }) => client))].join(', ') || 'ok'}
          {zone.wrong.length === 1 && Math.min(zone.toMs, sweptMs) - zone.fromMs > 2.8
            ? 'wrong'
            : ''}
        </b>
      {/each}
    </div>
    {#each { length: Math.ceil(endMs / 2) }, nth}
      <span class="tick ui-small ui-label" style:left={cssPercent(2 * nth, endMs)}>
        {2 * nth}{nth === 0 ? ' ms' : ''}
      </span>
    {/each}
  </div>
</div>

<style>
/* The rows: a lane for each client, the copy, and the zones. */
.sheet {
  --row: calc(11.1rem / max(var(--lanes), 1));

  position: relative;
  display: grid;
  grid-template: repeat(var(--lanes), var(--row)) 2.75rem 2.25rem / var(--names, 2.9rem);
  align-items: center;
  margin-block-end: 1.25rem;
  font-size: var(--text-label);
  line-height: 1.15;
}

.time {
  position: absolute;
  inset: 0 0 0 var(--names, 2.9rem);
  white-space: nowrap;
  cursor: ew-resize;
  touch-action: pan-y;
  user-select: none;
}

.copy {
  position: absolute;
  inset: 0 0 2.25rem;
}

.copy > div {
  align-content: end;
  overflow: clip;
  background: oklch(0.68 0.13 var(--hue) / 15%);
}

.value {
  height: 2.5rem;
}

.bar,
.instant {
  position: absolute;
  top: calc((var(--lane) + 0.5) * var(--row) - 0.45rem);
}

.bar {
  z-index: 1;
  height: 1.9rem;
  border-width: 2px;
  font-weight: 700;
}

.bar > b {
  inset: auto auto calc(100% + 4px) 50%;
  translate: -50%;
  background: var(--surface);
  color: var(--ink);
}

.selected {
  box-shadow: 0 0 0 3px var(--ink);
}

.instant {
  bottom: 2.25rem;
  width: 1.9rem;
  margin-inline-start: -0.95rem;
  background: linear-gradient(var(--accent) 0 0) center / 3px 100% no-repeat;
}

.instant::before {
  position: absolute;
  z-index: 2;
  inset: 0 0 auto;
  background: var(--accent);
  border-radius: 50%;
  color: var(--on-solid);
  line-height: 1.9rem;
  text-align: center;
  content: '↔';
}

.zones {
  position: absolute;
  inset: auto 0 0;
  height: 1.9rem;
  background: var(--band);
}

.zones > b {
  overflow: clip;
  background: var(--s-committed);
  box-shadow: inset -1px 0 var(--surface);
  color: var(--on-solid);
}

.time .isWrong {
  background: var(--c-corrupt);
  color: var(--on-solid);
}

.tick {
  top: 100%;
  padding: 4px 3px 0;
  border-inline-start: 1px solid var(--line-strong);
}

@container figure (width >= 34rem) {
  .sheet {
    --names: 5.75rem;

    font-size: var(--text-ui);
  }
}
</style>

<script lang="ts">
// Draws one server of a Ring: its machine state, role, timer, vote and label.
import { TICKS_PER_MS } from '../engine.ts';
import type { NodeView } from '../worlds/projections/cluster-node.ts';
import { isLearner, letterOf, nodeText } from './nodes.ts';
import { labelPlace, NODE_RADIUS, type Point, TIMER_RADIUS, translate } from './ring.ts';

interface Props {
  node: NodeView;
  place: Point | undefined;
  nowTicks: number;
  isSelected: boolean;
  /** Set if this server holds the ring's tab stop. */
  isStop: boolean;
  /** If absent, the server cannot be selected. */
  onpick: (() => void) | undefined;
  onfocus: () => void;
  onkeydown: (event: KeyboardEvent) => void;
}
let { node, place, nowTicks, isSelected, isStop, onpick, onfocus, onkeydown }: Props = $props();

const label = $derived(place && labelPlace(place));
const isUp = $derived(node.machine === 'up' || node.machine === 'paused');
const asks = $derived(isUp && (node.role === 'candidate' || node.role === 'pre-candidate'));
/** All timers advance together in steps of a pixel or two, so most frames redraw none. */
const TIMER_STEP_TICKS = 3 * TICKS_PER_MS;
const timerLeft = $derived.by(() => {
  const { timer } = node;
  const whole = timer ? timer.endsAtTicks - timer.setAtTicks : 0;
  if (!timer || whole <= 0) return 0;
  const atTicks = Math.floor(nowTicks / TIMER_STEP_TICKS) * TIMER_STEP_TICKS;
  return Math.min(1, Math.max(0, (timer.endsAtTicks - atTicks) / whole));
});
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (an image unless it can be picked) -->
<g
  class="server"
  data-node={node.id}
  data-machine={node.machine}
  data-role={node.role}
  data-selected={isSelected ? '' : undefined}
  transform={translate(place)}
  data-stop={onpick ? '' : undefined}
  role={onpick ? 'button' : 'img'}
  tabindex={onpick && isStop ? 0 : -1}
  aria-label={nodeText(node)}
  aria-pressed={onpick ? isSelected : undefined}
  onclick={onpick}
  {onfocus}
  {onkeydown}
>
  <circle class="halo" r="41" />
  {#if isUp && node.timer}
    <circle class="timer-track" r={TIMER_RADIUS} />
    <circle
      class="timer"
      r={TIMER_RADIUS}
      pathLength="1"
      stroke-dasharray="{timerLeft.toFixed(4)} 2"
      transform="rotate(-90)"
    />
  {/if}
  {#if isUp && node.role === 'leader'}
    <path class="crown" d="M-19-12L-20-41L-9-30L0-44L9-30L20-41L19-12Z" />
  {/if}
  <circle class="body" r={NODE_RADIUS} />
  {#if asks}
    <circle class="question" r={NODE_RADIUS + 3} pathLength="8" stroke-dasharray="6 2" />
  {:else if isLearner(node)}
    <circle class="learner" r={NODE_RADIUS + 3} />
  {/if}
  <text class="letter">{letterOf(node.id)}</text>
  {#if node.machine === 'down'}
    <path class="strike" d="M-20 20L20-20" />
  {:else if node.machine === 'paused'}
    <path class="pause" d="M13 10h5v15h-5zM21 10h5v15h-5z" />
  {/if}
</g>
{#if isUp && node.vote && node.role !== 'leader'}
  <g class="at" transform={translate(place)} aria-hidden="true">
    <g class="vote" data-node={node.vote} transform="translate(-21 19)">
      <circle class:unsure={!node.votePersisted} />
      <text>{letterOf(node.vote)}</text>
    </g>
  </g>
{/if}
{#if label}
  <g class="words" transform={translate(label)} text-anchor={label.anchor} aria-hidden="true">
    <text class="mono">{node.machine === 'down' ? 'down' : `term ${node.term}`}</text>
    {#if asks && node.votesNeeded > 0}
      <text class="mono soft" y="15">
        {node.votes}
        {node.votes === 1 ? 'vote' : 'votes'}, needs {node.votesNeeded}
      </text>
    {:else if node.diskStuck}
      <text class="mono soft" y="15">disk hangs</text>
    {:else if node.diskLies}
      <text class="mono soft" y="15">disk lies</text>
    {:else if node.ratePpm}
      <text class="mono soft" y="15">
        clock {node.ratePpm > 0 ? '+' : ''}{node.ratePpm / 10_000} %
      </text>
    {/if}
  </g>
{/if}

<style>
[data-stop] {
  cursor: pointer;
  outline: none;
}

.halo {
  fill: transparent;
  stroke: none;
}

.server[data-selected] .halo,
.server:focus-visible .halo {
  fill: var(--accent-wash);
  stroke: var(--c-current);
  stroke-width: 2;
}

.body {
  fill: var(--tone);
  stroke: var(--tone);
  stroke-width: 2;
}

.server:is([data-machine='down'], [data-machine='off']) .body {
  fill: var(--surface);
  stroke: var(--c-lost);
  stroke-dasharray: 4 4;
}

.server[data-machine='paused'] .body {
  fill-opacity: 0.45;
}

.letter {
  fill: var(--on-solid);
  font-family: var(--font-mono);
  font-size: 20px;
  font-weight: 700;
  text-anchor: middle;
  dominant-baseline: central;
}

.server:is([data-machine='down'], [data-machine='off']) .letter {
  fill: var(--ink-soft);
}

.server[data-machine='paused'] .letter {
  fill: var(--ink);
}

.timer-track,
.timer {
  fill: none;
  stroke: var(--line);
  stroke-width: 3;
}

.timer {
  stroke: var(--tone);
}

.crown {
  fill: var(--r-leader);
}

.question {
  fill: none;
  stroke: var(--r-candidate);
  stroke-width: 5;
  rotate: -60deg;
}

.server[data-role='pre-candidate'] .question {
  stroke-width: 2.5;
}

.learner {
  fill: none;
  stroke: var(--r-learner);
  stroke-width: 3;
  stroke-dasharray: 2 5;
}

.strike {
  fill: none;
  stroke: var(--c-lost);
  stroke-width: 2;
}

.pause {
  fill: var(--ink);
  stroke: var(--surface);
  stroke-width: 1.5;
}

.at {
  pointer-events: none;
}

.vote circle {
  r: calc(var(--words) * 0.72);
  fill: var(--surface);
  stroke: var(--tone);
  stroke-width: 2;
}

.vote .unsure {
  stroke-dasharray: 3 2.5;
}

.vote text {
  font-family: var(--font-mono);
  font-size: calc(var(--words) * 0.94);
  font-weight: 700;
  text-anchor: middle;
  dominant-baseline: central;
}

.mono {
  font-family: var(--font-mono);
  font-size: var(--words);
}

.soft {
  fill: var(--ink-soft);
  translate: 0 calc(var(--words) - 13px);
}

.words text {
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 4px;
  stroke-linejoin: round;
}
</style>

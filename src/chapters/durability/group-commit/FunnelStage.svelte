<script lang="ts">
// The opening view of the group commit figure: writes arrive one by one and leave in shared syncs.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { msText } from './caption.ts';
import { FLOOR_Y, funnelOf, RAIL_Y } from './funnel.ts';
import { latenciesOf, syncsDone } from './projection.ts';
import { rerun, rulesOf } from './rerun.ts';
import { type groupCommit, RULES } from './scenario.ts';

let { player }: { player: PlayerOf<typeof groupCommit> } = $props();

/** Narrower syncs have no room for their write count. */
const LABELED_WIDTH_MIN = 1 / 30;

const final = $derived(player.stateAt(player.length));
const { dots, boxes, pitch, syncWidth } = $derived(funnelOf(player.state, final));
const rules = $derived(rulesOf(player));
const latencies = $derived(latenciesOf(player.state));
const paths = $derived(
  dots
    .map(
      ({ arrivedX, x, topY }) =>
        `M${arrivedX} ${RAIL_Y - 6}v12${topY === undefined ? '' : `L${x} ${topY}`}`,
    )
    .join(''),
);
const options = $derived.by(() => {
  const { groupMax } = rules;
  const isOther = groupMax !== 1 && groupMax !== RULES.groupMax;
  const other = isOther ? [[groupMax, `up to ${groupMax}`] as const] : [];
  return [[RULES.groupMax, 'on'] as const, ...other, [1, 'off'] as const];
});
const burst = $derived(player.buttons[0]);
</script>

<p class="label"><b>Writes</b> (dots) arrive and wait while the disk is busy</p>
<div
  class="funnel"
  role="img"
  aria-label="Writes per sync: {boxes.map(({ writes }) => writes).join(', ') || 'none yet'}"
  style:--floor="{FLOOR_Y}px"
  style:--rail="{RAIL_Y}px"
  style:--dot="max(3px, min({pitch - 4}px, {syncWidth * 100}cqw - 6px))"
>
  <svg viewBox="0 0 1 {FLOOR_Y}" preserveAspectRatio="none"><path d={paths} /></svg>
  {#each boxes as { x, width, height, writes, isDone }, index (index)}
    <span
      class="sync"
      data-concept={isDone ? 'durable' : 'volatile'}
      style:left="{x * 100}%"
      style:width="{width * 100}%"
      style:height="{height}px"
    >
      {#if width >= LABELED_WIDTH_MIN}<b>{writes}</b>{/if}
    </span>
  {/each}
  {#each dots as { id, x, y, stage } (id)}
    <span class="dot" data-moves data-stage={stage} style:transform="translate({x * 100}cqw, {y}px)"
    ></span>
  {/each}
</div>
<p class="label axis">
  <span><b>Syncs</b> (boxes) take {msText(rules.syncTicks)} each</span>
  <span>time → {msText(final.nowTicks)}</span>
</p>
<div class="foot">
  <dl class="totals">
    <div>
      <dt>writes durable</dt>
      <dd>{latencies.length}</dd>
    </div>
    <div>
      <dt>syncs</dt>
      <dd>{syncsDone(player.state)}</dd>
    </div>
    <div>
      <dt>longest wait</dt>
      <dd>{msText(latencies.at(-1) ?? 0)}</dd>
    </div>
  </dl>
  <div class="controls full-rows">
    <RadioRow
      label="Group commit"
      {options}
      value={rules.groupMax}
      onchoose={(groupMax) => rerun(player, { groupMax })}
    />
    {#if burst}
      <button
        class="action"
        type="button"
        disabled={burst.unavailable !== undefined}
        title={burst.unavailable}
        onclick={() => player.act(burst.action)}
      >
        Add 10 writes
      </button>
    {/if}
  </div>
</div>

<style>
.label {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.label b {
  color: var(--ink);
}

.axis {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
}

.funnel {
  position: relative;
  height: calc(var(--floor) + 1.5rem);
  container-type: size;
  background:
    linear-gradient(var(--line-strong) 0 0) 0 var(--rail) / 100% 1px no-repeat,
    linear-gradient(var(--ink) 0 0) 0 var(--floor) / 100% 2px no-repeat;
}

svg {
  width: 100%;
  height: var(--floor);
  overflow: visible;
}

path {
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: 1px;
  vector-effect: non-scaling-stroke;
}

.sync {
  position: absolute;
  bottom: 1.5rem;
  box-sizing: border-box;
  background: var(--wash);
  border: var(--stroke) solid var(--tone);
  border-bottom: 0;
  border-radius: 5px 5px 0 0;
}

.sync[data-concept='volatile'] {
  border-style: dashed;
  border-bottom: 0;
}

.sync b {
  position: absolute;
  inset: calc(100% + 3px) -4px auto;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-align: center;
}

.dot {
  position: absolute;
  top: calc(var(--dot) / -2);
  left: calc(var(--dot) / -2);
  box-sizing: border-box;
  width: var(--dot);
  height: var(--dot);
  background: var(--surface);
  border: 2px solid var(--c-volatile);
  border-radius: 50%;
}

.dot[data-stage='durable'] {
  background: var(--c-durable);
  border: 0;
}

.foot,
.controls {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-3);
  align-items: center;
  justify-content: space-between;
}

.foot {
  margin-top: var(--space-3);
}

.totals {
  display: flex;
  gap: var(--space-8);
  margin: 0;
}

.totals div {
  display: flex;
  flex-direction: column-reverse;
}

dt {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-size: 1.5rem;
  font-weight: 600;
  line-height: 1.1;
}

@container figure (width < 40rem) {
  .totals,
  .controls {
    flex-basis: 100%;
  }

  .totals {
    justify-content: space-between;
    gap: var(--space-2);
  }
}
</style>

<script lang="ts">
// Draws two runs one above the other, each as lanes with messages. Differences are highlighted.

import { FIRST_CLIENT, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { settingsOf } from '../../../kit/play/settings.ts';
import { isClient, letterOf } from '../../../kit/text/nodes.ts';
import type { twins } from './scenario.ts';
import { isElected, type Line, RUN_MS } from './twin-run.ts';

let { player }: { player: PlayerOf<typeof twins> } = $props();

const SIDES = [0, 1] as const;
const RUN_NAMES = ['First run', 'Second run'] as const;
/** The nodes, from the top lane to the bottom one. */
const LANES: readonly number[] = [1, 2, 3, FIRST_CLIENT];

// Positions are percentages of the width and the height.
const xOfMs = (ms: number): number => Math.min((100 * ms) / RUN_MS, 100);
const yOf = (node: number): number => (100 * (LANES.indexOf(node) + 0.5)) / LANES.length;
const xOf = (ticks: number): number => xOfMs(ticks / TICKS_PER_MS);

/** Lays out a run's messages as SVG path data, each server's first timeout, and the elections. */
function lanesOf(lines: readonly Line[]) {
  const messages: string[] = [];
  const timeouts: { node: number; ms: number }[] = [];
  for (const line of lines) {
    const { event } = line;
    if (event.type === 'net.send' && event.arrivesAtTicks !== undefined) {
      const { from, to, arrivesAtTicks } = event;
      messages.push(`M${xOf(line.timeTicks)} ${yOf(from)}L${xOf(arrivesAtTicks)} ${yOf(to)}`);
    } else if (event.type === 'raft.timer' && line.timeTicks === 0)
      timeouts.push({ node: line.node, ms: event.timeoutTicks / TICKS_PER_MS });
  }
  const elections = lines
    .filter(({ event }) => isElected(event))
    .map(({ node, timeTicks }) => ({ node, x: xOf(timeTicks) }));
  return { messages, timeouts, elections, nowX: xOf(lines.at(-1)?.timeTicks ?? 0) };
}

const now = $derived(player.state);
const seed = $derived(settingsOf(player).seed ?? player.run.history.seed);
const isSame = $derived(now.divergedAt === undefined);
const rows = $derived(
  player.entries.flatMap(({ event }) => (event.type === 'twins.event' ? [event.lines] : [])),
);
const linesOf = (side: 0 | 1, count: number) =>
  rows.slice(0, count).flatMap((lines) => lines[side] ?? []);
/** The whole runs, against which each side's messages so far are compared. */
const whole = $derived(SIDES.map((side) => lanesOf(linesOf(side, rows.length))));
/** The bar of a timeout grows during the leg that sets it. */
function grownPart(node: number): number {
  const { before = now, progress = 1 } = player.leg ?? {};
  const isSet = lanesOf(linesOf(0, before.count - 1)).timeouts.some((one) => one.node === node);
  return isSet ? 1 : progress;
}
/** While the servers wait, time passes at one rate in both runs, up to each run's first message. */
const waitedX = $derived.by(() => {
  const { step, after, progress = 0 } = player.between ?? {};
  if (!after || step?.legs) return undefined;
  const ends = SIDES.map((side) => lanesOf(linesOf(side, after.count - 1)).nowX);
  return ends.map((end) => Math.min(end, progress * Math.max(...ends)));
});
</script>

{#each SIDES as side (side)}
  {const lines = $derived(linesOf(side, now.count - 1))}
  {const { messages, timeouts, elections, nowX } = $derived(lanesOf(lines))}
  {const other = $derived(whole[1 - side])}
  {const leader = $derived(now.leaders[side])}
  <p class="ui-spread title">
    <span>
      <b>{RUN_NAMES[side]}</b> <span class="ui-note">seed {seed}</span>
    </span>
    <b class="ui-mono {isSame ? 'ui-good' : 'ui-bad'}" data-part="hash">
      {isSame ? 'same' : 'different'} hash {lines.at(-1)?.hash ?? '00000000'}
    </b>
  </p>
  <div
    class="run"
    data-part="run"
    role="img"
    aria-label="{RUN_NAMES[side]}: {messages.length} messages, {leader
      ? `leader ${letterOf(leader)}`
      : 'no leader'}"
  >
    <div class="ui-note names">
      {#each LANES as node (node)}
        {#if isClient(node)}<span>client</span>{:else}<span class="node" data-node={node}>
            {letterOf(node)}
          </span>{/if}
      {/each}
    </div>
    <div class="lanes">
      <svg class="ui-overlay" viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="lane" d={LANES.map((node) => `M0 ${yOf(node)}H100`).join('')} />
        <path d={messages.filter((message) => other?.messages.includes(message)).join('')} />
        <path
          class="differs"
          d={messages.filter((message) => !other?.messages.includes(message)).join('')}
        />
      </svg>
      <i class="now ui-extent" style:left="{waitedX?.[side] ?? nowX}%" hidden={player.isAtEnd}></i>
      {#each timeouts as { node, ms } (node)}
        <span
          class="bar timeout ui-label"
          data-part="timeout-{node}"
          data-differs={other?.timeouts.some((one) => one.node === node && one.ms === ms)
            ? undefined
            : ''}
          style:top="{yOf(node)}%"
          style:width="{xOfMs(ms) * grownPart(node)}%"
        >
          <span class="word">timeout&nbsp;</span>{ms.toFixed(0)} ms
        </span>
      {/each}
      {#each elections as { node, x }, index (index)}
        <span
          class="bar leader ui-label"
          data-part="leader"
          data-node={node}
          style:top="{yOf(node)}%"
          style:left="{x}%"
          style:width="{(elections[index + 1]?.x ?? nowX) - x}%"
        >
          {letterOf(node)} is the leader
        </span>
      {/each}
    </div>
  </div>
{/each}
<p class="ui-spread ui-note axis">
  <span>0 ms</span>
  <span class={{ 'ui-bad': !isSame }}>
    {isSame ? 'each line is a message' : 'colored messages differ'}
  </span>
  <span>{RUN_MS} ms</span>
</p>

<style>
.title {
  margin-block: var(--space-2) var(--space-1);
}

[data-part='hash'] {
  padding-inline: var(--space-1);
}

.run {
  display: grid;
  grid-template-columns: 2.4rem minmax(0, 1fr);
  height: min(8.25rem, (var(--stage-room, 100rem) - 7rem) / 2);
}

.names {
  display: grid;
  grid-auto-rows: 1fr;
  place-items: center start;
}

.lanes {
  position: relative;
}

path {
  fill: none;
  stroke: var(--ink-soft);
}

.lane {
  stroke: var(--line-strong);
}

.differs {
  stroke: var(--c-corrupt);
  stroke-width: 1.5px;
}

.now {
  border-inline-start: 2px solid var(--c-current);
}

.bar {
  overflow: hidden;
  font-size: var(--text-min);
  line-height: 1rem;
  text-indent: var(--space-1);
  translate: 0 -50%;
}

.timeout {
  background: var(--band);
  border: 1px solid var(--line-strong);
}

.timeout[data-differs] {
  background: var(--c-corrupt-wash);
  border: 2px solid var(--c-corrupt);
  font-weight: 700;
}

.leader {
  background: var(--tone);
  font-weight: 600;
  color: var(--on-solid);
}

.axis {
  margin: var(--space-1) 0 0 2.4rem;
}

@container figure (width < 40rem) {
  .word {
    display: none;
  }
}
</style>

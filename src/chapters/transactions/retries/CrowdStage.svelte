<script lang="ts">
// The stage of the contention figure: a timeline with a row per client and a bar per attempt, from
// its read to its commit or abort. A bar above the timeline shows the share of attempts that commit.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { CLIENTS, type CrowdSetup, PROGRAMS, type Program, RUN_MS, type Try } from './crowd.ts';
import { type CrowdAction, type crowd, PROGRAM_NAMES, THINK_MS, WINDOW_MS } from './scenario.ts';

let { player }: { player: PlayerOf<typeof crowd> } = $props();

const uid = $props.id();
const now = $derived(player.state);
const startMs = $derived(Math.max(0, now.nowMs - WINDOW_MS));
const busyShare = $derived(Math.round((100 * now.busyMs) / Math.max(now.nowMs, 1)));
const attempts = $derived(Math.max(now.committed + now.refused, 1));
/** A vertical line at each commit. Atomic adds read nothing, so a commit invalidates none of them. */
const commitLines = $derived(
  now.recent
    .filter(({ isCommitted }) => isCommitted && now.setup.program !== 'add')
    .map(({ endedMs }) => `M${endedMs} 0V${CLIENTS}`)
    .join(''),
);
const placeOf = ({ client, beganMs, endedMs }: Try) => ({
  x: beganMs,
  y: client + 0.14,
  width: endedMs - beganMs,
  height: 0.72,
});

/** Reruns the simulation with new settings and shows the final state. */
function change(part: Partial<CrowdSetup>): void {
  const action: CrowdAction = { do: 'run', ...now.setup, ...part };
  player.replace({ ...player.run.history, actions: [action] }, 'other settings');
  player.seek(player.length);
}
</script>

<div class="knobs">
  <label for="{uid}-think">Think time <b>{now.setup.thinkMs} ms</b></label>
  <input
    id="{uid}-think"
    type="range"
    min="0"
    max={THINK_MS.length - 1}
    step="1"
    value={THINK_MS.indexOf(now.setup.thinkMs)}
    aria-valuetext="{now.setup.thinkMs} ms"
    onkeydown={(event) => event.stopPropagation()}
    oninput={({ currentTarget }) => change({ thinkMs: THINK_MS[Number(currentTarget.value)] ?? 0 })}
  />
  <label for="{uid}-program">Program</label>
  <select
    class="control"
    id="{uid}-program"
    value={now.setup.program}
    onchange={({ currentTarget }) => change({ program: currentTarget.value as Program })}
  >
    {#each PROGRAMS as program (program)}
      <option value={program}>{PROGRAM_NAMES[program]}</option>
    {/each}
  </select>
</div>
<dl>
  <div>
    <dt><span class="concept" data-concept="version">committed</span></dt>
    <dd>{now.committed}</dd>
  </div>
  <div>
    <dt><span class="concept" data-concept="aborted">aborted</span></dt>
    <dd>{now.refused}</dd>
  </div>
  <div>
    <dt>store busy</dt>
    <dd>{Math.min(busyShare, 100)}%</dd>
  </div>
</dl>
<p class="share">
  <span class="track"><span style:transform="scaleX({now.committed / attempts})"></span></span>
  <b>{Math.round((100 * now.refused) / attempts)}% wasted</b>
</p>
<div class="chart">
  <p class="clients">
    One row per client{now.setup.longMs === undefined ? '' : `; top: ${now.setup.longMs} ms`}
  </p>
  <svg viewBox="0 0 {WINDOW_MS} {CLIENTS}" preserveAspectRatio="none" aria-hidden="true">
    <g transform="translate({-startMs})">
      {#each now.recent as one (`${one.client} ${one.beganMs}`)}
        <rect data-concept={one.isCommitted ? 'version' : 'aborted'} {...placeOf(one)} />
      {/each}
      <path class="commits" d={commitLines} />
    </g>
  </svg>
  <p class="note">
    <span>{startMs.toFixed(0)} ms</span>
    <span class="key">
      {now.setup.program === 'add'
        ? 'Each bar is an attempt. Adds never conflict.'
        : 'Each commit (line) aborts the attempts (bars) that it crosses.'}
    </span>
    <span>{Math.min(Math.max(now.nowMs, WINDOW_MS), RUN_MS).toFixed(0)} ms</span>
  </p>
</div>

<style>
.knobs {
  display: grid;
  grid-template-columns: 11rem minmax(6rem, 1fr) auto auto;
  gap: var(--space-2) var(--space-4);
  align-items: center;
}

b,
dd {
  font-family: var(--font-mono);
}

input {
  min-height: var(--target);
  margin: 0;
  accent-color: var(--accent);
}

dl {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-8);
  margin: var(--space-2) 0;
}

dl div {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
}

dt {
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-size: 1.25rem;
  font-weight: 600;
}

svg {
  display: block;
  width: 100%;
  height: 15rem;
  border-block: 1px solid var(--line-strong);
}

.share {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 11ch;
  gap: var(--space-3);
  align-items: center;
  margin: 0 0 var(--space-2);
  font-family: var(--font-mono);
  text-align: end;
}

.track {
  height: 0.9rem;
  background: var(--c-lost-wash);
  border: 1px solid var(--x-aborted);
}

.track span {
  display: block;
  height: 100%;
  background: var(--x-committed);
  transform-origin: left;
}

.chart {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
}

.clients {
  margin: 0;
  font-size: var(--text-label);
  text-align: center;
  white-space: nowrap;
  color: var(--ink-soft);
  rotate: 180deg;
  writing-mode: vertical-rl;
}

.commits {
  stroke: var(--x-committed);
  stroke-width: 1px;
  vector-effect: non-scaling-stroke;
}

rect {
  fill: var(--c-lost-wash);
  stroke: var(--tone);
  stroke-width: 1px;
  vector-effect: non-scaling-stroke;
}

rect[data-concept='version'] {
  fill: var(--tone);
}

.note {
  display: flex;
  grid-column: 2;
  justify-content: space-between;
  gap: var(--space-3);
  margin: var(--space-1) 0 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.note > :not(.key) {
  white-space: nowrap;
}

.key {
  text-align: center;
  color: var(--ink);
}

@container figure (width < 40rem) {
  .knobs {
    grid-template-columns: 8.25rem minmax(0, 1fr);
    gap: 0 var(--space-2);
  }

  select.control {
    width: 100%;
    padding: 0 var(--space-1);
  }

  dl {
    display: grid;
    grid-template-columns: repeat(3, auto);
    gap: var(--space-3);
  }

  dl div {
    display: grid;
    align-content: end;
    gap: 0;
    font-size: var(--text-label);
  }

  svg {
    height: 12.5rem;
  }
}
</style>

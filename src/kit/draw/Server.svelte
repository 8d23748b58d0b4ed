<script lang="ts">
// A server drawn as a machine: a front panel with a name and a power light, above its contents. It
// fills the width of its parent.
import type { Snippet } from 'svelte';
import { machineName } from '../text/names.ts';

interface Props {
  node: number;
  name?: string;
  /** Shown after the name. */
  label?: string | undefined;
  /** A fault, shown as a tag on the top edge. */
  warning?: string | undefined;
  isDown?: boolean;
  /** Set with `isDown` if only the process has ended, and the machine still has power. */
  isKilled?: boolean;
  isLeader?: boolean;
  isCandidate?: boolean;
  isLearner?: boolean;
  /** The remaining part of the election timeout, from 0 to 1, drawn as a bar below the panel. */
  timerLeft?: number | undefined;
  /** Set for a machine as narrow as 44 px, which has smaller text and no vents. */
  isCompact?: boolean;
  /** The name by which a step highlights the machine. Defaults to `node-1` for node 1. */
  part?: string | undefined;
  /** Undefined if selecting the machine opens no menu. */
  isSelected?: boolean | undefined;
  /** Makes the machine a button, with `description` as its accessible name. */
  onselect?: (() => void) | undefined;
  description?: string;
  /** Makes that button the initial tab stop of its map (see roving-stop.ts). */
  isTabStop?: boolean;
  children?: Snippet;
}
let {
  node,
  name = machineName(node),
  label,
  warning,
  isDown = false,
  isKilled = false,
  isLeader = false,
  isCandidate = false,
  isLearner = false,
  timerLeft,
  isCompact = false,
  part = `node-${node}`,
  isSelected,
  onselect,
  description,
  isTabStop = false,
  children,
}: Props = $props();

/** Only the Raft servers A to G have a hue (see concepts.css). */
const HUED_NODE_MAX = 7;
</script>

<div
  class={[
    'machine',
    {
      down: isDown,
      killed: isKilled,
      leader: isLeader,
      learner: isLearner,
      compact: isCompact,
      selected: isSelected,
    },
  ]}
  data-node={node}
  data-part={part}
>
  {#if onselect}
    <button
      class="ui-pressable"
      type="button"
      tabindex={isTabStop ? 0 : -1}
      data-machine={node}
      aria-label={description}
      aria-expanded={isSelected}
      onclick={onselect}
    ></button>
  {/if}
  {#if isLeader}
    <svg class="crown" viewBox="0 0 24 14" aria-hidden="true">
      <path d="M2 14L0 2l7 5 5-7 5 7 7-5-2 12z" />
    </svg>
  {:else if isCandidate}
    <span class="question" aria-hidden="true">?</span>
  {/if}
  <div class="panel">
    <b class={{ hued: node <= HUED_NODE_MAX && !isDown }}>{name}</b>
    {#if label}<span>{label}</span>{/if}
    <i class="vents"></i>
    <i class="light"></i>
  </div>
  {#if timerLeft !== undefined}
    <div class="timer"><i class="ui-fill" style:scale="{timerLeft.toFixed(2)} 1"></i></div>
  {/if}
  <div class="contents">{@render children?.()}</div>
  {#if isDown && !isKilled}
    <span class="tag off ui-label">
      <svg viewBox="0 0 22 12" aria-hidden="true">
        <path d="M0 5h5V3l3-3h6v2h6v2h-6v4h6v2h-6v2H8L5 9V7H0z" />
      </svg>
      off
    </span>
  {:else if isKilled || warning}
    <span class="tag ui-label">{isKilled ? 'killed' : warning}</span>
  {/if}
</div>

<style>
.machine {
  position: relative;
  display: flex;
  flex-direction: column;
  width: 100%;
  height: 100%;
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  border-radius: 6px;
  box-shadow: 0 3px 0 var(--line);
  font-size: var(--machine-text, var(--text-label));
  line-height: 1.2;
}

.selected {
  outline: 3px solid var(--ink);
  outline-offset: 1px;
}

button {
  position: absolute;
  inset: -2px;
  max-height: var(--button-height, none);
  z-index: 1;
  border-radius: 6px;
}

button:hover {
  outline: 2px solid var(--ink);
}

.panel {
  display: flex;
  flex: none;
  gap: 0.35em;
  align-items: center;
  height: var(--panel-height, 1.85em);
  padding-inline: 0.45em;
  overflow: hidden;
  background: var(--band);
  border-bottom: 1px solid var(--line-strong);
  border-radius: 4.5px 4.5px 0 0;
  white-space: nowrap;
}

b {
  font-family: var(--font-mono);
  font-size: 1.1em;
}

.hued {
  min-width: 1.25em;
  padding-inline: 0.3em;
  background: var(--tone);
  border-radius: 1em;
  color: var(--on-solid);
  text-align: center;
}

.vents {
  flex: 1;
  height: 0.7em;
  background: repeating-linear-gradient(90deg, var(--line-strong) 0 1px, transparent 1px 4px);
}

.light {
  flex: none;
  width: 8px;
  height: 8px;
  background: var(--right);
  border-radius: 50%;
}

.timer {
  flex: none;
  background: var(--line);
}

.timer i {
  height: 0.4em;
  background: var(--tone);
}

.contents {
  flex: 1;
  min-height: 0;
}

.leader .panel {
  background: var(--r-leader);
  color: var(--on-solid);
}

.leader :is(.light, .hued) {
  box-shadow: 0 0 0 1.5px var(--on-solid);
}

.crown {
  position: absolute;
  top: -14px;
  left: 5px;
  width: 22px;
  height: 13px;
  fill: var(--r-leader);
}

.question {
  position: absolute;
  inset: auto auto 100% 0.6em;
  font-size: 1.35em;
  font-weight: 700;
  line-height: 1;
  color: var(--r-candidate);
}

.learner {
  border-style: dotted;
}

.compact {
  --machine-text: var(--text-min);
  --panel-height: 1.65em;
}

.compact .panel {
  padding-inline: 0.25em;
}

.compact .vents {
  background: none;
}

.down {
  background: var(--c-lost-wash);
  border: var(--stroke) dashed var(--c-lost);
  box-shadow: none;
  color: var(--ink-soft);
}

.down .panel {
  background: none;
}

.down b {
  text-decoration: line-through;
}

.killed {
  border: var(--stroke) solid var(--ink);
}

.down:not(.killed) .light {
  background: none;
  border: 1px solid var(--c-lost);
}

.tag {
  top: -0.95rem;
  right: -2px;
  display: flex;
  gap: 4px;
  align-items: center;
  padding: 1px 5px;
  background: var(--wrong);
  border-radius: var(--radius);
  font-size: var(--text-min);
  font-weight: 600;
  color: var(--on-solid);
}

.tag svg {
  width: 20px;
  height: 11px;
  fill: currentColor;
}
</style>

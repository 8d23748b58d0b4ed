<script lang="ts">
// A card for one tab's server: its letter, its Raft role, and the progress of its replica.
import { letterOf } from '../../kit/draw/nodes.ts';
import type { TabView } from './protocol.ts';
import { isSilent } from './situation.ts';
import { isServer } from './slots.ts';

interface Props {
  slot: number;
  isThis: boolean;
  /** Whether a tab holds this slot. */
  isHere: boolean;
  /** Whether the next tab will get this slot. */
  isNext: boolean;
  /** The tab's latest status. */
  view: TabView | undefined;
  /** The newest version on any replica. */
  newest: number;
}
let { slot, isThis, isHere, isNext, view, newest }: Props = $props();

const isFrozen = $derived(isHere && view !== undefined && isSilent(view));
const leads = $derived(isHere && !isFrozen && view?.raft?.role === 'leader');

const role = $derived.by(() => {
  if (!isHere) return 'no tab';
  if (view === undefined) return 'starting';
  if (isFrozen) return 'frozen or overloaded';
  if (!isServer(slot)) return 'standby';
  return view.raft ? `${view.raft.role}, term ${view.raft.term}` : 'starting';
});
const copy = $derived.by(() => {
  if (!isHere) return isNext ? 'the next tab goes here' : '';
  if (!isServer(slot)) return 'takes over when a tab closes';
  if (view === undefined || view.copy === 'none') return 'no replica yet';
  if (view.copy === 'is made') return 'copying data';
  const behind = newest - view.version;
  return `replica at version ${view.version.toLocaleString('en')}${behind > 0 ? `, ${behind} behind` : ''}`;
});
</script>

<li data-node={slot} data-here={isHere} data-role={leads ? 'leader' : undefined}>
  <svg viewBox="-30 -46 60 74" width="48" height="59" aria-hidden="true">
    {#if leads}<path class="crown" d="M-19-12L-20-41L-9-30L0-44L9-30L20-41L19-12Z" />{/if}
    <circle r="25" />
    <text>{letterOf(slot)}</text>
  </svg>
  <p>
    <strong>Tab {letterOf(slot)}{isThis ? ', this one' : ''}</strong>
    <span>{role}</span>
    <span class="copy">{copy}</span>
  </p>
</li>

<style>
li {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--line);
}

li[data-here='false'] {
  border-style: dashed;
  color: var(--ink-soft);
}

svg {
  flex: none;
}

circle {
  fill: var(--tone);
  stroke: var(--tone);
  stroke-width: 2;
}

text {
  fill: var(--on-solid);
  font-family: var(--font-mono);
  font-size: 20px;
  font-weight: 700;
  text-anchor: middle;
  dominant-baseline: central;
}

li[data-here='false'] circle {
  fill: var(--surface);
  stroke: var(--c-lost);
  stroke-dasharray: 4 4;
}

li[data-here='false'] text {
  fill: var(--ink-soft);
}

.crown {
  fill: var(--r-leader);
}

p {
  display: grid;
  min-width: 0;
  margin: 0;
}

.copy {
  min-height: 1.4em;
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>

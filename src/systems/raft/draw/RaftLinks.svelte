<script lang="ts">
// The bottom layer of RaftCluster: the links, the wall of a partition, and the line that the reader
// drags to make one. Both gestures have buttons that do the same for the keyboard.
import type { Snippet } from 'svelte';
import { partitionByLine, type RaftLayout, type Spot, wallOf } from './raft-layout.ts';
import type { Link } from './raft-view.ts';

interface Props {
  layout: RaftLayout;
  servers: readonly number[];
  severed: readonly Link[];
  onpartition: ((groups: number[][]) => void) | undefined;
  onlink: ((link: Link, isCut: boolean) => void) | undefined;
  ground: Snippet | undefined;
}
let { layout, servers, severed, onpartition, onlink, ground }: Props = $props();

/** A shorter drag, in percent, is taken for a slip. */
const DRAG_MIN = 18;

let drag: readonly [from: Spot, to: Spot] | undefined = $state.raw();

const ports = $derived({ ...layout.spots, ...layout.ports });
const wall = $derived(layout.ring && wallOf(layout.spots, servers, severed));

/** Counts the directions in which a link is cut. */
const cutCount = ([a, b]: Link): number =>
  severed.filter((link) => link.includes(a) && link.includes(b)).length;

function spotOf({ clientX, clientY, currentTarget }: PointerEvent): Spot {
  const { left, top, width, height } = (currentTarget as Element).getBoundingClientRect();
  return [(100 * (clientX - left)) / width, (100 * (clientY - top)) / height];
}

function startDrag(event: PointerEvent): void {
  if (!onpartition) return;
  drag = [spotOf(event), spotOf(event)];
  (event.currentTarget as Element).setPointerCapture(event.pointerId);
}

function endDrag(): void {
  const [from, to] = drag ?? [];
  drag = undefined;
  if (!from || !to || Math.hypot(to[0] - from[0], to[1] - from[1]) < DRAG_MIN) return;
  const groups = partitionByLine(layout.spots, servers, from, to);
  if (groups) onpartition?.(groups);
}
</script>

<svg
  class={['ui-overlay', { draggable: onpartition }]}
  viewBox="0 0 100 100"
  preserveAspectRatio="none"
  aria-hidden="true"
  onpointerdown={startDrag}
  onpointermove={(event) => drag && (drag = [drag[0], spotOf(event)])}
  onpointerup={endDrag}
  onpointercancel={() => (drag = undefined)}
>
  {@render ground?.()}
  {#each layout.links as link (link.join())}
    {const d = $derived(`M${ports[link[0]]}L${ports[link[1]]}`)}
    {const count = $derived(cutCount(link))}
    {#if onlink}
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
      <path class="grip" {d} data-link={link.join('-')} onclick={() => onlink(link, count === 0)} />
    {/if}
    <path class={['link', { cut: count > 0, 'one-way': count === 1 }]} {d} />
  {/each}
  {#if wall}<path class="wall" d="M{wall[0]}L{wall[1]}" />{/if}
  {#if drag}<path class="wall dragged" d="M{drag[0]}L{drag[1]}" />{/if}
</svg>

<style>
svg {
  overflow: visible;
}

.draggable {
  cursor: crosshair;
  touch-action: pan-y;
}

path {
  fill: none;
  pointer-events: none;
}

.link {
  stroke: var(--link, var(--line-strong));
}

.grip {
  stroke-width: 30;
  cursor: pointer;
  pointer-events: stroke;
}

.grip + .link {
  stroke-width: 2;
}

.cut {
  stroke: var(--c-corrupt);
  stroke-width: 1.5;
  stroke-dasharray: 2 7;
}

.one-way {
  stroke-dasharray: 8 5;
}

.wall {
  stroke: var(--ink);
  stroke-width: 3;
  stroke-dasharray: 9 4 2 4;
}

.dragged {
  stroke: var(--c-current);
}

@media (hover: hover) {
  .grip:hover + .link {
    stroke: var(--c-current);
    stroke-width: 4;
  }
}
</style>

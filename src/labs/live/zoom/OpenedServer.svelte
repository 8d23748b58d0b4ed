<script lang="ts">
// One server of the map, enlarged to show its insides. It grows out of its place on the map, and a
// beam joins the two. The map must be a sibling of this component, in a positioned parent.

import type { Snippet } from 'svelte';
import Server from '../../../kit/draw/Server.svelte';
import type { DatabaseState } from '../../../systems/database/state.ts';
import { nodeOf } from '../../../systems/raft/projection/state.ts';

interface Props {
  state: DatabaseState;
  node: number;
  isStill: boolean;
  children: Snippet;
}
let { state: database, node, isStill, children }: Props = $props();

const GROW_MS = 250;

let beam = $state('');

const view = $derived(nodeOf(database.cluster, node));
const isDown = $derived(view?.machine === 'down');
const isCoordinator = $derived(database.coordinators.some((one) => one.node === node));

function joinToMap(large: HTMLElement): () => void {
  const parent = large.parentElement as HTMLElement;
  const observer = new ResizeObserver(() => {
    const small = parent.querySelector(`.machine-map .machine[data-node="${node}"]`);
    if (!small) return;
    const from = small.getBoundingClientRect();
    const to = large.getBoundingClientRect();
    if (beam === '' && !isStill) grow(large.firstElementChild, from, to);
    beam = beamOf(from, to, parent.getBoundingClientRect());
  });
  for (const element of [parent, large]) observer.observe(element);
  return () => observer.disconnect();
}

function grow(element: Element | null, from: DOMRect, to: DOMRect): void {
  const [x, y] = [(from.x - to.x) / to.width, (from.y - to.y) / to.height];
  const scale = `scale(${from.width / to.width}, ${from.height / to.height})`;
  const transform = [`translate(${100 * x}%, ${100 * y}%) ${scale}`, 'none'];
  element?.animate({ transform }, { duration: GROW_MS, easing: 'ease-out' });
}

/** Returns a polygon between the facing edges, in percentages, which full screen does not distort. */
function beamOf(from: DOMRect, to: DOMRect, parent: DOMRect): string {
  const point = (x: number, y: number): string =>
    `${(100 * (x - parent.x)) / parent.width}% ${(100 * (y - parent.y)) / parent.height}%`;
  const corners =
    to.left > from.right
      ? [
          point(from.right, from.top),
          point(to.left, to.top),
          point(to.left, to.bottom),
          point(from.right, from.bottom),
        ]
      : [
          point(from.left, from.bottom),
          point(to.left, to.top),
          point(to.right, to.top),
          point(from.right, from.bottom),
        ];
  return `polygon(${corners.join()})`;
}
</script>

{#if beam}<div class="beam" style:clip-path={beam}></div>{/if}
<div class="large" {@attach joinToMap}>
  <Server
    {node}
    {isDown}
    label={isCoordinator ? 'Coordinator' : 'Storage server'}
    isLeader={!isDown && view?.role === 'leader'}
    isSelected
  >
    <div class="inside ui-stack">{@render children()}</div>
  </Server>
</div>

<style>
.beam {
  position: absolute;
  inset: 0;
  z-index: -1;
  background: color-mix(in srgb, var(--c-current) 22%, transparent);
}

.large {
  --machine-text: var(--text-ui);
}

.large > :global(*) {
  transform-origin: 0 0;
}

.inside {
  container: opened / inline-size;
  padding: var(--space-2);
  font-size: var(--text-label);
  line-height: 1.35;
  color: var(--ink);
}
</style>

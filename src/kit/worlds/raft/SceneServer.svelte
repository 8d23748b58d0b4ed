<script lang="ts">
// One server in a Scene: a lettered disc with a crown if it leads, an optional election timer, and
// a label on one side.
import type { Snippet } from 'svelte';
import { letterOf } from '../../draw/nodes.ts';
import type { NodeView } from '../projections/cluster-node.ts';
import type { Spot } from './scene.ts';

interface Props {
  node: NodeView;
  spot: Spot | undefined;
  side?: 'above' | 'below' | 'left' | 'right';
  /** The remaining part of the election timeout, from 0 to 1. */
  timerLeft?: number | undefined;
  children?: Snippet;
}
let { node, spot = [0, 0], side = 'below', timerLeft, children }: Props = $props();
</script>

<div
  class="server"
  data-node={node.id}
  data-part="node-{node.id}"
  data-machine={node.machine}
  data-role={node.role}
  style:left="{spot[0]}%"
  style:top="{spot[1]}%"
>
  <svg viewBox="-32 -32 64 64" aria-hidden="true">
    {#if timerLeft !== undefined}
      <circle class="track" r="27" />
      <circle
        r="27"
        pathLength="1"
        stroke-dasharray="{timerLeft.toFixed(2)} 2"
        transform="rotate(-90)"
      />
    {/if}
    {#if node.role === 'leader'}
      <path d="M-16-10L-17-33L-8-25L0-36L8-25L17-33L16-10Z" />
    {/if}
  </svg>
  <b class="disc">{letterOf(node.id)}</b>
  {#if children}<div class="label" data-side={side}>{@render children()}</div>{/if}
</div>

<style>
.server {
  position: absolute;
  width: 42px;
  height: 42px;
  translate: -50% -50%;
}

.server svg {
  position: absolute;
  inset: -11px;
  width: 64px;
  max-width: none;
  overflow: visible;
}

circle {
  fill: none;
  stroke: var(--tone);
  stroke-width: 4;
}

.track {
  fill: var(--surface);
  stroke: var(--line);
}

path {
  fill: var(--r-leader);
}

.disc {
  position: absolute;
  inset: 0;
  display: grid;
  place-items: center;
  background: var(--tone);
  border-radius: 50%;
  color: var(--on-solid);
  font-family: var(--font-mono);
  font-size: 1.2rem;
}

:is([data-machine='down'], [data-machine='off']) .disc {
  background: var(--surface);
  border: 2px dashed var(--c-lost);
  color: var(--ink-soft);
}

[data-machine='paused'] .disc {
  background: color-mix(in srgb, var(--tone) 25%, var(--surface));
  border: 2px solid var(--tone);
  color: var(--ink);
}

.label {
  --away: calc(100% + var(--label-gap, 6px));

  position: absolute;
  text-align: center;
  white-space: nowrap;
}

[data-side='below'] {
  inset: var(--away) auto auto 50%;
  translate: -50%;
}

[data-side='above'] {
  inset: auto auto var(--away) 50%;
  translate: -50%;
}

[data-side='right'] {
  inset: 50% auto auto var(--away);
  translate: 0 -50%;
  text-align: start;
}

[data-side='left'] {
  inset: 50% var(--away) auto auto;
  translate: 0 -50%;
  text-align: end;
}
</style>

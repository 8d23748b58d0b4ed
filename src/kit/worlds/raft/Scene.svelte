<script lang="ts">
// The canvas of an opening drawing: links between fixed spots, and labeled messages that travel
// along them. Spots are percentages, so the scene fills any width without scaling its text.
import '../../styles/cluster.css';
import type { Snippet } from 'svelte';
import { progressOf } from '../../draw/ring.ts';
import type { ClusterState } from '../projections/cluster.ts';
import type { MessageView } from '../projections/cluster-network.ts';
import type { Labeler, Spot, Spots } from './scene.ts';

interface Props {
  state: ClusterState;
  nowTicks: number;
  spots: Spots;
  links: readonly (readonly [number, number])[];
  labelOf: Labeler;
  /** Replaces `MARGIN` for labeled messages, which need more room on short links. */
  labelMargin?: number;
  /** SVG content below the links, in a 100 by 100 view box. */
  ground?: Snippet;
  children: Snippet;
}
let {
  state: cluster,
  nowTicks,
  spots,
  links,
  labelOf,
  labelMargin,
  ground,
  children,
}: Props = $props();

/** The part of a link at each end that a message skips, so that it doesn't cover a server. */
const MARGIN = 0.24;

const severed = $derived(cluster.network.severed);
const flying = $derived(
  cluster.network.messages.flatMap((message) => {
    const isShown = message.fate === 'flying' && spots[message.from] && spots[message.to];
    const label = isShown ? labelOf(message, cluster) : undefined;
    return label === undefined ? [] : [{ message, label }];
  }),
);

const isCut = (a: number, b: number) =>
  severed.some((link) => link.includes(a) && link.includes(b));

function transformOf(message: MessageView, margin = MARGIN): string {
  const [x, y] = spots[message.from] as Spot;
  const [toX, toY] = spots[message.to] as Spot;
  const part = margin + (1 - 2 * margin) * progressOf(message, nowTicks);
  return `translate(${(x + (toX - x) * part).toFixed(2)}cqw, ${(y + (toY - y) * part).toFixed(2)}cqh)`;
}
</script>

<div class="scene">
  <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    {@render ground?.()}
    {#each links as [a, b] (`${a} ${b}`)}
      <path class="link" class:cut={isCut(a, b)} d="M{spots[a]}L{spots[b]}" />
    {/each}
  </svg>
  <div aria-hidden="true">
    {#each flying as { message, label } (message.id)}
      <span
        class="message packet"
        class:dot={label === ''}
        data-kind={message.kind}
        style:transform={transformOf(message, label === '' ? MARGIN : labelMargin)}
      >
        {label}
      </span>
    {/each}
  </div>
  {@render children()}
</div>

<style>
.scene {
  position: relative;
  height: var(--scene-height, 19rem);
  container-type: size;
  font-size: var(--text-label);
  line-height: 1.25;
  user-select: none;
}

svg {
  position: absolute;
  width: 100%;
  height: 100%;
  overflow: visible;
}

.link {
  fill: none;
  stroke: var(--link, var(--line-strong));
  vector-effect: non-scaling-stroke;
}

.cut {
  stroke: var(--c-corrupt);
  stroke-width: 1.5;
  stroke-dasharray: 2 7;
}

.packet {
  position: absolute;
  inset: 0 auto auto 0;
  translate: -50% -50%;
  padding: 1px 6px;
  background: var(--surface);
  border: 2px solid var(--m);
  border-radius: 1em;
  font-size: var(--text-min);
  font-weight: 600;
  white-space: nowrap;
  will-change: transform;
}

.dot {
  padding: 3px;
  background: var(--line-strong);
  border-color: var(--line-strong);
}

@container figure (width >= 40rem) {
  .scene {
    --machine-text: var(--text-ui);

    height: var(--scene-height-wide, 21rem);
    font-size: var(--text-ui);
  }

  .packet {
    font-size: var(--text-label);
  }
}
</style>

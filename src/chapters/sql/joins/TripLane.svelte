<script lang="ts">
// Round trips over time. Each V is a request down to the server and its response back up.
import type { Traffic } from './projection.ts';

interface Props {
  traffic: Traffic;
  /** The time at the right edge. */
  spanTicks: number;
  isSlow: boolean;
}
let { traffic, spanTicks, isSlow }: Props = $props();

const points = $derived(
  [0, ...traffic.arrivalTicks].map((ticks, count) => `${ticks / spanTicks},${count % 2}`).join(' '),
);
</script>

<div class="lane" aria-hidden="true">
  <div class="rails ui-small"><span>app</span><span>server</span></div>
  <svg viewBox="0 0 1 1" preserveAspectRatio="none">
    <path d="M0 0H1M0 1H1" />
    <polyline {points} class:slow={isSlow} />
  </svg>
</div>

<style>
.lane {
  display: grid;
  grid-template: 2.5rem / 2.75rem minmax(0, 1fr);
}

.rails {
  display: grid;
  align-content: space-between;
  line-height: 0.75rem;
}

svg {
  width: 100%;
  height: calc(100% - 0.75rem);
  margin-block: 0.375rem;
  overflow: visible;
}

path,
polyline {
  fill: none;
  stroke: var(--line-strong);
  stroke-linejoin: round;
}

polyline {
  stroke: var(--right);
  stroke-width: 2px;
}

polyline.slow {
  stroke: var(--accent);
  stroke-width: clamp(0.75px, 0.18cqw, var(--stroke));
}
</style>

<script lang="ts">
// Round trips over time. Each V is a request down to the cluster and its response back up.
import type { RoundTrip } from './shop-cluster.ts';

/** With more round trips than this, a line of the usual weight would fill the lane. */
const BOLD_TRIPS_MAX = 60;

interface Props {
  trips: readonly RoundTrip[];
  /** The time at the right edge. */
  spanTicks: number;
  isSlow: boolean;
}
let { trips, spanTicks, isSlow }: Props = $props();

const x = (ticks: number) => ((1000 * ticks) / spanTicks).toFixed(1);
const points = $derived(
  trips
    .map((trip) => `${x(trip.startTicks)},0 ${x(trip.arrivalTicks)},1 ${x(trip.endTicks)},0`)
    .join(' '),
);
const isDense = $derived(spanTicks > BOLD_TRIPS_MAX * (trips[0]?.endTicks ?? 0));
</script>

<div class="lane" aria-hidden="true">
  <div class="rails ui-small"><span>app</span><span>cluster</span></div>
  <svg viewBox="0 0 1000 1" preserveAspectRatio="none">
    <path d="M0 0H1000M0 1H1000" />
    <polyline {points} class:slow={isSlow} class:dense={isDense} />
  </svg>
</div>

<style>
.lane {
  display: grid;
  grid-template: clamp(2.75rem, 7cqw, 3.75rem) / 2.75rem minmax(0, 1fr);
}

.rails {
  display: grid;
  align-content: space-between;
  line-height: 1rem;
}

svg {
  width: 100%;
  height: calc(100% - 1rem);
  margin-block: 0.5rem;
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
  stroke-width: var(--stroke);
}

polyline.slow {
  stroke: var(--accent);
}

.dense {
  stroke-width: 0.6px;
}
</style>

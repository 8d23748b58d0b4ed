<script lang="ts">
// The stage of the load figure: the latency curve with a load slider, next to the request queue of
// the selected run.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { Curves } from './facts.ts';
import LatencyCurve from './LatencyCurve.svelte';
import QueuePicture from './QueuePicture.svelte';
import { LOADS, type LoadAction, type LoadScenario, QUEUE_LIMIT } from './scenario.ts';

let { player, curves }: { player: PlayerOf<LoadScenario>; curves: Curves } = $props();

const uid = $props.id();
const now = $derived(player.state);
const isLimited = $derived(now.setup.queueMax !== null);
/** The slider's value during a drag. The run is replaced only when the slider is released. */
let moved: number | undefined = $state();
const perSecond = $derived(moved ?? now.setup.perSecond);

function change(part: Partial<LoadAction>): void {
  moved = undefined;
  const action: LoadAction = { do: 'run', ...now.setup, ...part };
  player.replace({ ...player.run.history, actions: [action] }, player.scenario.label(action));
  player.seek(player.length);
}

const loadAt = ({ currentTarget }: { currentTarget: HTMLInputElement }) =>
  LOADS[Number(currentTarget.value)] ?? 0;
</script>

<div class="both">
  <div class="load">
    <LatencyCurve curve={isLimited ? curves.limited : curves.unlimited} {perSecond} />
    <input
      id="{uid}-load"
      type="range"
      min="0"
      max={LOADS.length - 1}
      step="1"
      value={LOADS.indexOf(perSecond)}
      aria-valuetext="{perSecond} requests per second"
      style:--places={LOADS.length}
      onkeydown={(event) => event.stopPropagation()}
      oninput={(event) => (moved = loadAt(event))}
      onchange={(event) => change({ perSecond: loadAt(event) })}
    />
    <label for="{uid}-load">Load: <b>{perSecond}</b> requests per second</label>
    <label class="limit">
      <input
        type="checkbox"
        checked={isLimited}
        onchange={({ currentTarget }) =>
          change({ queueMax: currentTarget.checked ? QUEUE_LIMIT : null })}
      />
      <span>Queue at most {QUEUE_LIMIT} and reject the rest</span>
    </label>
  </div>
  <QueuePicture state={now} />
</div>

<style>
.both {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  gap: var(--space-8);
}

.load {
  --scale-width: 3.5rem;

  min-width: 0;
}

/* Its thumb stands below the point of the curve. */
input[type='range'] {
  --field: calc(100% - var(--scale-width));

  display: block;
  width: calc(var(--field) * (var(--places) - 1) / var(--places) + 16px);
  min-height: var(--target);
  margin: 0;
  margin-inline-start: calc(var(--scale-width) + var(--field) / var(--places) / 2 - 8px);
  accent-color: var(--accent);
}

label {
  display: block;
  margin-inline-start: var(--scale-width);
}

b {
  display: inline-block;
  min-width: 3ch;
  font-family: var(--font-mono);
  text-align: end;
}

.limit {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--target);
}

input[type='checkbox'] {
  flex: none;
  width: 1.25rem;
  height: 1.25rem;
  margin: 0;
  accent-color: var(--accent);
}

@container figure (width < 40rem) {
  .both {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .load {
    --scale-width: 3.25rem;
  }

  label {
    margin-inline-start: 0;
  }
}
</style>

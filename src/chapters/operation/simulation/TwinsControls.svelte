<script lang="ts">
// The controls of the determinism figure, which repeat both runs with or without the real clock.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { firstLeader } from './twin-run.ts';
import { type TwinsAction, twins } from './twins.ts';

let { player }: { player: PlayerOf<typeof twins> } = $props();

/** About one run in ten elects another leader. The limit applies if the clock stands still. */
const RUNS_MAX = 100;

const now = $derived(player.state);
/** Counts presses, so that a later one cancels a search. */
let presses = 0;

/** Runs the cluster with the real clock until two consecutive runs elect different leaders. */
async function divergentRuns(start: number): Promise<TwinsAction> {
  let first = Date.now();
  const leader = firstLeader(twins.seed, first);
  for (let number = start; ; number++) {
    await new Promise((resolve) => setTimeout(resolve, 1));
    const second = Date.now();
    if (firstLeader(twins.seed, second) !== leader || number - start === RUNS_MAX)
      return { do: 'run', number, clocks: [first, second] };
    first = second;
  }
}

async function runBoth(withClock: boolean): Promise<void> {
  const press = ++presses;
  const number = now.number + 2;
  const action: TwinsAction = withClock ? await divergentRuns(number) : { do: 'run', number };
  if (press !== presses) return;
  player.replace({ ...player.run.history, actions: [action] }, player.scenario.label(action));
  player.seek(player.length);
}
</script>

<div class="hands">
  <label>
    <input
      type="checkbox"
      checked={now.clocks !== undefined}
      onchange={({ currentTarget }) => runBoth(currentTarget.checked)}
    />
    <span>Server C uses <code>Date.now()</code></span>
  </label>
  <button class="action" type="button" onclick={() => runBoth(now.clocks !== undefined)}>
    Repeat
  </button>
</div>

<style>
.hands {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-4);
  align-items: center;
}

label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--target);
}

input {
  width: 1.25rem;
  height: 1.25rem;
  margin: 0;
  accent-color: var(--accent);
}
</style>

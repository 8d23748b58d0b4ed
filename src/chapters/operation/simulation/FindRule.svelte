<script lang="ts">
// An exercise on an engine that omits one Raft rule. A worker searches for a seed that exposes the
// bug and shrinks the failing run; the reader inspects the run and names the missing rule.
import { onMount, type Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { figureOfLink } from '../../../kit/play/link-figure.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import { WorkerJob } from '../../../kit/play/worker-job.ts';
import ClusterFigure from '../../../kit/worlds/raft/ClusterFigure.svelte';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { bugScenario } from './bug-scenario.ts';
import { BUGS, type Bug, RULES, type RuleId } from './bugs.ts';
import { type Named, namesRule } from './names-rule.ts';
import { actionsOf, type Faults, type MakeSwarm } from './search.ts';
import type { Found, Report, Work } from './search-worker.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const uid = $props.id();
const FAULT_NAMES: Readonly<Record<Faults, string>> = {
  everything: 'all',
  'no crashes': 'all except crashes',
};
const HINTS = [
  'Shrink the run first. If it is still long, look for another seed.',
  'The Violation panel has a button for each event involved. Jump to one, and then step backward. Which server voted for which candidate, and in which term?',
  'Two leaders in the same term need two majorities, so one of the three servers must have been counted in both.',
];

let bug: Bug = $state.raw(BUGS[0]!);
let faults: Faults = $state('everything');
let phase: 'ready' | 'working' | 'failed' = $state('ready');
let report: Report | undefined = $state.raw();
let found: Found | undefined = $state.raw();
let named: RuleId | undefined = $state();
let shown: { readonly make: MakeSwarm; readonly player: PlayerOf<ClusterScenario> } | undefined =
  $state.raw();
const job = new WorkerJob<Work, Report>(
  () => new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module' }),
  onReport,
  () => {
    phase = 'failed';
  },
);

onMount(() => {
  const linked = BUGS.find(({ id }) => id === figureOfLink(location.hash));
  if (linked) void open(linked);
  return end;
});

function end(): void {
  job.stop();
  phase = 'ready';
}

/** Switches to another engine and discards the results for the previous one. */
function choose(id: string, changed: () => void): void {
  end();
  bug = BUGS.find((one) => one.id === id) ?? bug;
  report = undefined;
  found = undefined;
  shown = undefined;
  named = undefined;
  changed();
}

function start(what: Work['do'], seed: number, injected: Faults): void {
  report = undefined;
  phase = 'working';
  job.start({ do: what, bug: bug.id, faults: injected, seed });
}

function onReport(latest: Report): void {
  report = latest;
  if (latest.kind === 'searching' || latest.kind === 'shrinking') return;
  end();
  if (latest.kind !== 'found') return;
  found = latest.found;
  void open(bug, found);
}

/** Opens the figure on the given run. Without one, the figure loads the link in the URL. */
async function open(which: Bug, run?: Found): Promise<void> {
  const { swarmWorld: make } = await which.load();
  bug = which;
  const scenario = bugScenario(which.id, make);
  const player = new Player(scenario);
  if (run) {
    const history = { ...scriptOf(scenario), seed: run.seed, actions: actionsOf(run.run) };
    player.replace(history, `seed ${run.seed}`);
    player.seek(player.length);
  }
  shown = { make, player };
}

function name(rule: RuleId, judge: (made: Named) => void): void {
  if (!found || !shown) return;
  named = rule;
  judge({ bug, make: shown.make, seed: found.seed, run: found.run, rule });
}

const status = $derived.by(() => {
  if (phase === 'failed') return 'The worker could not be started.';
  if (phase === 'working' && !report) return 'Loading the engine.';
  if (report?.kind === 'searching') return `Seed ${report.seed}: no violation.`;
  if (report?.kind === 'shrinking')
    return `Tried ${report.runs} shorter runs. Down to ${things(report.actions)}.`;
  if (report?.kind === 'nothing') return `No violation in ${report.seeds} runs.`;
  if (found)
    return `Seed ${found.seed}: ${found.message}, after ${things(found.run.actions.length)}.`;
  return 'No seed tried yet.';
});

function things(count: number): string {
  return count === 1 ? '1 fault or request' : `${count} faults and requests`;
}
</script>

<Exercise
  id="simulation/find-rule"
  {label}
  title="Find a seed, shrink the run, name the rule"
  check={namesRule}
  hints={HINTS}
  {solution}
  {children}
>
  {#snippet arena(judge: (made: Named) => void, changed: () => void)}
    <div class="search" data-opens={BUGS.map(({ id }) => id).join(' ')} data-phase={phase}>
      <div class="hands">
        <label>
          <span class="sr-only">Engine</span>
          <select
            class="control"
            value={bug.id}
            onchange={({ currentTarget }) => choose(currentTarget.value, changed)}
          >
            {#each BUGS as { id, name } (id)}<option value={id}>{name}</option>{/each}
          </select>
        </label>
        <label>
          <span>Faults to inject</span>
          <select class="control" bind:value={faults}>
            {#each Object.entries(FAULT_NAMES) as [id, text] (id)}<option value={id}>
                {text}
              </option>{/each}
          </select>
        </label>
        <button
          class="action"
          type="button"
          disabled={phase === 'working'}
          onclick={() => start('search', found ? found.seed + 1 : bug.firstSeed, faults)}
        >
          {found ? 'Find another seed' : 'Find a seed'}
        </button>
        <button
          class="action"
          type="button"
          disabled={!found || phase === 'working'}
          title={found ? undefined : 'There is no run yet.'}
          onclick={() => found && start('shrink', found.seed, found.faults)}
        >
          Shrink the run
        </button>
        <button class="action" type="button" disabled={phase !== 'working'} onclick={end}>
          Stop
        </button>
      </div>
      <p class="status" role="status">{status}</p>
      {#if shown}
        {#key shown}
          <ClusterFigure
            scenario={shown.player.scenario}
            player={shown.player}
            question="What went wrong, and which rule would have prevented it?"
          />
        {/key}
      {/if}
      <div class="predict-choices" role="group" aria-labelledby="{uid}-which">
        <p id="{uid}-which">Which rule does {bug.name} lack?</p>
        {#each Object.entries(RULES) as [id, text] (id)}
          <button
            class="choice"
            type="button"
            aria-pressed={named === id}
            disabled={!found || phase === 'working'}
            onclick={() => name(id as RuleId, judge)}
          >
            {text}
          </button>
        {/each}
      </div>
    </div>
  {/snippet}
</Exercise>

{#snippet solution()}
  <ul>
    {#each BUGS as { id, name, missing } (id)}<li>
        {name} lacks this rule: {RULES[missing]}
      </li>{/each}
  </ul>
{/snippet}

<style>
.search {
  font-family: var(--font-ui);
  font-size: 1rem;
}

.hands {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-4);
  align-items: center;
}

label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  color: var(--ink-soft);
}

.status {
  min-height: 1.6em;
  margin: var(--space-2) 0 var(--space-3);
  font-variant-numeric: tabular-nums;
}

.predict-choices {
  margin-block-start: var(--space-4);
}

.predict-choices p {
  margin: 0;
  font-weight: 600;
}
</style>

<script lang="ts">
// An exercise on an engine that omits one Raft rule. A worker searches for a seed that exposes the
// bug and shrinks the failing run; the reader inspects the run and names the missing rule.
import { onMount, type Snippet } from 'svelte';
import { historyOf } from '../../../kit/engine.ts';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { WorkerClient, type WorkerError } from '../../../kit/page/worker-client.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { figureOfLink } from '../../../kit/play/link-figure.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import type { RaftScenario } from '../../../systems/raft/scenario.ts';
import { bugScenario } from './bug-scenario.ts';
import { BUGS, type Bug, RULES, type RuleId } from './bugs.ts';
import FailingRun from './FailingRun.svelte';
import { type Named, namesRule } from './names-rule.ts';
import { FAULTS, type Faults, lengthText, type MakeSwarm, SEEDS_MAX } from './search.ts';
import type { Calls, Found } from './search-worker.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const uid = $props.id();
const NOT_TRIED = 'No seed tried yet.';
const HINTS = [
  'Shrink the run first. If it is still long, look for another seed.',
  'Jump to either event of the conflict, and then step backward. Which server voted for which candidate, and in which term?',
  'Two leaders in the same term need two majorities, so one of the three servers must have been counted in both.',
];

let bug: Bug = $state.raw(BUGS[0]!);
let faults: Faults = $state('everything');
let isWorking = $state(false);
let status = $state(NOT_TRIED);
let found: Found | undefined = $state.raw();
let named: RuleId | undefined = $state();
let shown: { readonly make: MakeSwarm; readonly player: PlayerOf<RaftScenario> } | undefined =
  $state.raw();
const nextSeed = $derived(found ? found.seed + 1 : bug.firstSeed);
const worker = new WorkerClient<Calls, string>(
  () => new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module' }),
  (progress) => (status = progress),
);

onMount(() => {
  const linked = BUGS.find(({ id }) => id === figureOfLink(location.hash));
  if (linked) void open(linked);
  return () => worker.stop();
});

/** Switches to another engine and discards the results for the previous one. */
function choose(name: string, changed: () => void): void {
  worker.stop();
  bug = BUGS.find((one) => one.name === name) ?? bug;
  status = NOT_TRIED;
  found = undefined;
  shown = undefined;
  named = undefined;
  changed();
}

async function start(call: keyof Calls, seed: number, injected: Faults): Promise<void> {
  isWorking = true;
  status = 'Loading the engine.';
  try {
    const result = await worker.call(call, { bug: bug.id, faults: injected, seed });
    status = result
      ? `Seed ${result.seed}: ${result.message}, after ${lengthText(result.run.actions.length)}.`
      : `No violation in ${SEEDS_MAX} runs.`;
    found = result ?? found;
    if (result) await open(bug, result);
  } catch (error) {
    if ((error as WorkerError).kind !== 'stopped') status = (error as Error).message;
  } finally {
    isWorking = false;
  }
}

/** Opens the figure on the given run. Without one, the figure loads the link in the URL. */
async function open(which: Bug, run?: Found): Promise<void> {
  const { swarmWorld: make } = await which.load();
  bug = which;
  const scenario = bugScenario(which.id, make);
  const player = new Player(scenario);
  if (run) {
    const actions = historyOf(run.run.actions, run.run.endTicks);
    player.replace({ ...scriptOf(scenario), seed: run.seed, actions }, `seed ${run.seed}`);
    player.seek(player.length);
  }
  shown = { make, player };
}

function name(rule: RuleId, judge: (made: Named) => void): void {
  if (!found || !shown) return;
  named = rule;
  judge({ bug, make: shown.make, seed: found.seed, run: found.run, rule });
}
</script>

<Exercise
  id="simulation/find-rule"
  {label}
  title="Find the missing rule"
  check={namesRule}
  hints={HINTS}
  {solution}
  {children}
>
  {#snippet arena(judge: (made: Named) => void, changed: () => void)}
    <div class="ui-stack search" data-opens={BUGS.map(({ id }) => id).join(' ')}>
      <div class="ui-row">
        <SelectField
          label="Engine"
          options={BUGS.map(({ name }) => name)}
          value={bug.name}
          onchoose={(name) => choose(name, changed)}
        />
        <SelectField
          label="Faults to inject"
          options={FAULTS}
          value={faults}
          onchoose={(id) => (faults = id)}
        />
        <button
          class="action"
          type="button"
          onclick={() => (isWorking ? worker.stop() : start('search', nextSeed, faults))}
        >
          {isWorking ? 'Stop' : found ? 'Find another seed' : 'Find a seed'}
        </button>
        <button
          class="action"
          type="button"
          disabled={!found || isWorking}
          title={found ? undefined : 'There is no run yet.'}
          onclick={() => found && start('shrink', found.seed, found.faults)}
        >
          Shrink the run
        </button>
      </div>
      <p role="status">{status}</p>
      {#if shown}{#key shown}<FailingRun player={shown.player} />{/key}{/if}
      <div class="predict-choices" role="group" aria-labelledby="{uid}-which">
        <b id="{uid}-which">Which rule does {bug.name} lack?</b>
        {#each Object.entries(RULES) as [id, text] (id)}
          <button
            class="choice"
            type="button"
            aria-pressed={named === id}
            disabled={!found || isWorking}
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
</style>

<script lang="ts" module>
import { isEmbedded, loadRun } from '../../kit/page/keep-run.svelte.ts';
import { clearLink, figureOfLink, reveal } from '../../kit/play/link-figure.ts';
import { clusterOfSize, clusters, OFFERED_SIZES, SIZES } from './scenario.ts';
import { SWARM_TITLES, swarmId } from './swarm-names.ts';

const LINKED_IDS = [...clusters.map(({ id }) => id), ...[...SWARM_TITLES.keys()].map(swarmId)];
const linkedId = () => LINKED_IDS.find((id) => id === figureOfLink(globalThis.location?.hash));
/** Names the ID and the seed of the cluster that this browser tab showed last. */
const CHOICE_KEY = 'ferrisdb:raft-lab:1';
const first = { ...clusterOfSize(5), savedAs: 'world-5:7:1' };

/** Each cluster and seed has its own saved run, which outlasts a new `BEHAVIOR_VERSION`. */
async function load(id: string, seed: number) {
  const found = clusters.find((one) => one.id === id) ?? (await import('./swarm.ts')).swarmOf(id);
  const savedAs = `${id}:${seed}:1`;
  const scenario = found && savedAs !== first.savedAs ? { ...found, seed, savedAs } : first;
  return { scenario, keepRun: await loadRun(scenario) };
}

const choice = isEmbedded() ? undefined : globalThis.sessionStorage?.getItem(CHOICE_KEY);
const [lastId = first.id, lastSeed = first.seed] = choice?.split(':') ?? [];
const opened = await load(linkedId() ?? lastId, Number(lastSeed));
</script>

<script lang="ts">
// The Raft lab: a cluster of a chosen size, or the swarm test run for a seed. The figure has
// the main actions, and a panel below it has the presets and the choice of cluster.

import { onMount, setContext } from 'svelte';
import { columnsOf } from '../../systems/raft/draw/logs/layout.ts';
import RaftFigure from '../../systems/raft/draw/RaftFigure.svelte';
import TermTape from '../../systems/raft/draw/TermTape.svelte';
import { carriedWrite } from '../../kit/page/carried-write.ts';
import Actions from '../../kit/ui/Actions.svelte';
import { plural } from '../../kit/text/format.ts';
import Panel from '../../kit/ui/Panel.svelte';
import Controls from './Controls.svelte';
import LogTails from './LogTails.svelte';
import { RaftPlayer } from './player.svelte.ts';
import Stage from './Stage.svelte';

let root: HTMLElement;
let player = $state.raw(new RaftPlayer(first));
let chosenId = $state(first.id);
let seed = $state(first.seed);
let key = $state('crab');
let value = $state('red');
let stopSaving: (() => void) | undefined;

const printable = (text: string): string => text.replace(/\p{C}/gu, '');
const write = $derived({ key: printable(key), value: printable(value) });
const isSwarm = $derived(!clusters.some(({ id }) => id === player.scenario.id));
const presets = $derived([
  ...player.buttons.map(({ action, ...button }) => ({
    ...button,
    label: player.scenario.label(action),
    action: () => {
      player.act(action);
      reveal(root);
    },
  })),
  { label: 'Start over', action: startOver },
]);

function startOver(): void {
  clearLink();
  player.reset();
  reveal(root);
}

function show({ scenario, keepRun }: typeof opened): void {
  ({ id: chosenId, seed } = scenario);
  stopSaving?.();
  if (scenario !== player.scenario) player = new RaftPlayer(scenario);
  stopSaving = keepRun(player);
  const lastPut = player.run.history.actions.findLast((action) => action.do === 'put');
  ({ key, value } = carriedWrite(location.hash) ?? lastPut ?? { key, value });
  try {
    if (!isEmbedded()) sessionStorage.setItem(CHOICE_KEY, `${chosenId}:${seed}`);
  } catch {
    // Storage is blocked or full. The lab works without it.
  }
}

/** Takes the write or the scenario that the URL names. The figure then opens a share link. */
function openLink(): void {
  ({ key, value } = carriedWrite(location.hash) ?? { key, value });
  const id = linkedId();
  if (id && id !== player.scenario.id) void load(id, player.scenario.seed).then(show);
}

onMount(() => show(opened));
setContext('lab-actions', () => player.run.history.actions); // for Card.svelte
</script>

<svelte:window onhashchange={openLink} />

<div
  class="simulator wide-map"
  data-compact-terms
  style:--slots={Math.max(3, columnsOf(player.state).length)}
  style:--servers={player.state.nodes.length}
  data-opens={LINKED_IDS.join(' ')}
  bind:this={root}
>
  {#key player}
    <RaftFigure
      scenario={player.scenario}
      {player}
      question="Which faults can Raft survive?"
      openingLabel="Logs"
      hasStory={false}
      storyPresses={1}
      stopsAtEvents={player.isIdling}
      openingButtons={() => []}
      tabs={['ring', 'space-time', 'clients']}
    >
      {#snippet opening()}<Stage {player} {write} />{/snippet}
      {#snippet controls()}
        <Controls {player} {write} {isSwarm} bind:key bind:value />
        <div class="presets"><Actions {player} buttons={presets} isSecondary /></div>
      {/snippet}
      {#snippet beside({ state: { nodes, terms } })}
        <LogTails {nodes} />
        <TermTape {terms} {nodes} shown={4} />
      {/snippet}
    </RaftFigure>
  {/key}
  <Panel aria-label="Presets and clusters">
    <Actions {player} buttons={presets} isSecondary />
    <form
      class="ui-row"
      onsubmit={async (event) => {
        event.preventDefault();
        clearLink();
        show(await load(chosenId, seed));
        if (player.run.history.seed !== seed) player.show(player.openedAt); // a link's own seed
        reveal(root);
      }}
    >
      <select class="control" aria-label="Cluster" bind:value={chosenId}>
        {#each SIZES as size (size)}
          {#if OFFERED_SIZES.includes(size) || chosenId === `world-${size}`}
            <option value="world-{size}">{plural(size, 'server')}</option>
          {/if}
        {/each}
        <optgroup label="Swarm runs, with random faults">
          {#each SWARM_TITLES as [name, title] (name)}
            <option value={swarmId(name)}>{title}</option>
          {/each}
        </optgroup>
      </select>
      <label class="ui-field">
        Seed
        <input
          class="control control-mono"
          type="number"
          min="0"
          max="4294967295"
          required
          bind:value={seed}
        />
      </label>
      <button class="action" type="submit">Show</button>
    </form>
  </Panel>
</div>

<style>
/* The panel continues the figure, so their borders overlap. */
.simulator,
.simulator :global(.figure) {
  margin-block: 0 -2px;
}

/* The drawing takes the height that the page's bars and the figure's other parts leave. */
.simulator :global([data-figure] .figure-stage) {
  --map-height: calc(100svh - 16rem);
  --scene-height: clamp(14.5rem, 100svh - 30rem, 19rem);
  --scene-height-wide: clamp(16rem, 100svh - 26rem, 21rem);
  min-height: 0;
  padding: var(--space-2);
}

.simulator :global(:is([data-code='beside'], [data-full-screen]) .figure-stage) {
  --map-height: min(100svh - 18rem, 24rem);
}

.simulator :global([data-code='beside'] .figure-question) {
  display: none;
}

.simulator :global(.scene:is(.crowded, .tall)) {
  --scene-height: initial;
  --scene-height-wide: initial;
}

/* Full screen hides the panel, so the figure repeats its presets. */
.presets {
  display: none;
}

:global([data-full-screen]) .presets {
  display: block;

  :global(.figure-actions) {
    gap: var(--space-1);
    padding: 0;
  }
}

@container opening (width > 58.1rem) {
  .simulator :global(.figure:not([data-code]) .ring-and-words) {
    grid-template-columns: minmax(0, 1fr) 14rem;
    gap: var(--space-3);

    :global(.beside) {
      flex-direction: column;
      gap: var(--space-2);
    }
  }

  /* All tabs have one height, so that one zoom fits them to the screen. */
  .simulator :global([data-full-screen] .figure-stage) {
    --map-height: 27rem;
    --scene-height-wide: 27rem;
    height: max(30rem, 13rem + var(--servers) * 50px); /* a lane of the space-time diagram */
  }

  .simulator :global([data-full-screen] .figure-stage:not(:has(.log-map))) {
    overflow-y: auto;
  }
}

select {
  max-width: 100%;
}

@container opening (width <= 58.1rem) {
  .simulator :global([data-figure]:not([data-code='beside']) .figure-stage) {
    --map-height: min(100svh - 26rem, 26rem);
    padding: var(--space-1) 6px;
  }
}

/* On a phone, the drawing also uses the page's margins, and the tabs replace the question. */
@media (width < 30rem) {
  :global(html:not([data-alone])) .simulator {
    margin-inline: calc(-1 * var(--sl-content-pad-x));
  }

  .simulator :global(.figure-question) {
    display: none;
  }

  .simulator :global(.figure-side > .figure-actions) {
    padding: 0 6px 3px;
  }
}
</style>

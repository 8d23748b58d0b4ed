<script lang="ts" module>
import { loadRun } from '../../kit/page/keep-run.svelte.ts';
import { type History, prepare } from '../../kit/play/history.ts';
import { atLevel, startOf, transactionLab } from './scenario.ts';

await prepare(transactionLab);
const keepRun = await loadRun(transactionLab);
</script>

<script lang="ts">
// The transaction lab: the figure, its isolation level, and a panel with the presets.
import { onMount } from 'svelte';
import { ISOLATIONS, type Isolation } from '../../kit/engine.ts';
import { addBranch } from '../../kit/play/branches.ts';
import { carriedWrite } from '../../kit/page/carried-write.ts';
import { clearLink } from '../../kit/play/link-figure.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import Actions from '../../kit/ui/Actions.svelte';
import Figure from '../../kit/ui/Figure.svelte';
import { capitalize } from '../../kit/text/format.ts';
import Menu from '../../systems/database/draw/Menu.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import RadioRow from '../../kit/ui/RadioRow.svelte';
import { TypedValue } from '../../kit/ui/typed-value.svelte.ts';
import Controls from './Controls.svelte';
import Outcome from './Outcome.svelte';
import type { Client } from './operations.ts';
import { PRESETS } from './presets.ts';
import { menuOf } from './server-menu.ts';
import TransactionMap from './TransactionMap.svelte';
import { type LabAction, START } from './world.ts';

const player = new Player(transactionLab);
onMount(() => keepRun(player));

/** The whole history behind each replay, which may have stopped early. */
const sources = new WeakMap<object, History<LabAction>>();

let root: HTMLElement;
let client: Client = $state('Ann');
let value = $state('101');
let server: number | undefined = $state();
/** The start of a run without a preset. */
let ownStart: LabAction = START;

const { begun } = $derived(player);
const lab = $derived(player.stateAfterBegun);

/** Until the reader chooses a key, the field follows the run, also after a link or a reload. */
const latestKey = $derived(
  player.run.history.actions.flatMap((action) => ('key' in action ? action.key : [])).at(-1) ??
    lab.versions[0]?.key ??
    '',
);
let key = $state.raw(new TypedValue(player, () => latestKey));

const buttons = [
  ...PRESETS.map(({ name }) => ({ label: name, action: () => restart(startOf(name)) })),
  { label: 'Start over', action: () => restart(ownStart) },
];

onMount(() => {
  const write = carriedWrite(location.hash);
  const start = write && transactionLab.parse({ ...START, ...write });
  if (!start) return;
  value = write.value;
  ownStart = start;
  show([start]);
});

/** Shows the end of another run, and keeps the current one as a branch. */
function show(actions: readonly LabAction[]): void {
  const name = `run ${Math.max(...player.branches.list.map(({ id }) => id)) + 2}: ${transactionLab.label(actions[0] as LabAction)}`;
  const branches = addBranch(
    player.branches,
    { ...player.run.history, actions },
    name,
    player.cursor,
  );
  clearLink();
  player.restore({ branches, cursor: Infinity });
}

function restart(start: LabAction): void {
  show([start]);
  key = new TypedValue(player, () => latestKey);
  root.querySelector('.figure-head')?.scrollIntoView({ block: 'nearest' });
}

function replay(isolation: Isolation): void {
  const position = begun.length < player.run.spans.length ? begun.length - 1 : Infinity;
  const source = sources.get(player.run.history) ?? player.run.history;
  show(atLevel(source, isolation));
  sources.set(player.run.history, source);
  player.seek(player.run.spans[position]?.end ?? player.length);
}
</script>

<div class="transaction-lab" bind:this={root}>
  <Figure
    {player}
    question="Can both transactions commit?"
    stageHeight="0"
    actions="none"
    storyPresses={Infinity}
  >
    {#snippet setting()}
      <RadioRow
        label="Isolation"
        options={ISOLATIONS.map((level) => [level, capitalize(level)])}
        value={lab.isolation}
        onchoose={replay}
      />
    {/snippet}
    {#snippet stage()}
      <div class="machine-map">
        <TransactionMap
          {player}
          onkey={(chosen) => (key.value = chosen)}
          onclient={(chosen) => (client = chosen)}
          onserver={(chosen) => (server = chosen)}
        >
          <Outcome lab={player.state} />
        </TransactionMap>
        {#if server !== undefined && !player.ended}
          <Menu
            {...menuOf(server, lab, client, (operation) => player.act(operation))}
            node={server}
            place={{ tier: 'coordinators', x: 50 }}
            onclose={() => (server = undefined)}
          />
        {/if}
      </div>
    {/snippet}
    {#snippet controls()}<Controls
        {player}
        {lab}
        onreplay={replay}
        bind:client
        bind:key={key.value}
        bind:value
      />{/snippet}
  </Figure>
  <Panel aria-label="Presets"><Actions {player} {buttons} isSecondary /></Panel>
</div>

<style>
.machine-map {
  --menu-top: 8.75rem;
  position: relative;
}

/* The panel continues the figure, so their borders overlap. */
.transaction-lab,
.transaction-lab :global(.figure) {
  margin-block: 0 -2px;
}

.transaction-lab :global {
  .figure-head {
    align-items: center;
    scroll-margin-top: -1.5rem;
  }

  /* The drawing takes the height that the page's bars and the figure's other parts leave. */
  .figure .figure-stage {
    --store-height: clamp(24rem, 100svh - 20rem, 34rem);
    padding: var(--space-2);
  }

  .figure-stage .figure-actions {
    padding: 0;
  }

  @container opening (width > 58.1rem) {
    .figure:not([data-code]) .figure-side > .figure-caption {
      min-height: 9.5rem;
      padding-bottom: 0;
    }
  }

  @container opening (width <= 58.1rem) {
    .figure .figure-stage {
      --store-height: 24rem;
    }
  }

  @container figure (width < 50rem) {
    .figure-question {
      display: none;
    }
  }
}

/* On a phone, the drawing also uses the page's margins. */
@media (width < 30rem) {
  :global(html:not([data-alone])) .transaction-lab {
    margin-inline: calc(-1 * var(--sl-content-pad-x));
  }

  .transaction-lab :global {
    .figure .figure-head {
      padding-inline: 6px var(--code-button, 0);
      font-size: var(--text-label);
    }

    .figure-head .ui-note {
      display: none;
    }

    .figure .figure-stage {
      --store-height: clamp(22.1rem, 100svh - 19.4rem, 22.5rem);
      padding: 0 6px;
    }

    .figure .figure-caption {
      font-size: var(--text-ui);
      line-height: 1.25;
    }

    .figure-side > .figure-actions {
      padding: 0 6px 2px;
    }
  }
}
</style>

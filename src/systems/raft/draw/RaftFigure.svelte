<script lang="ts" module>
export type TabId = 'ring' | 'space-time' | 'logs' | 'clients';
</script>

<script lang="ts">
// A cluster figure with several views ("tabs") on one timeline: ring, space-time diagram, logs and
// client history. All views share one selection, and the actions for the selection appear next to it.
//
//     <RaftFigure scenario={election} question="Who leads, and who says so?" />
//
// A chapter's first figure passes `opening`, a simpler drawing, and a few `openingButtons`. The
// scenario's full row of buttons then appears with the other tabs.
//
// Keyboard shortcuts, anywhere in the figure:
//     1 2 3      the preset states that the scenario offers, in order
//     c p o k    the selected server: crash or restart, pause or resume, isolate, clock
//     d l u      the selected message: drop, delay, duplicate
import type { Snippet } from 'svelte';
import { liveHistory } from './client-history.ts';
import type { Selection } from './selection.ts';
import LogMap from './logs/LogMap.svelte';
import RaftCluster from './RaftCluster.svelte';
import TermTape from './TermTape.svelte';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { RaftState } from '../projection/state.ts';
import type { RaftAction } from '../actions.ts';
import { beforeActing, buttonsFor } from './selection-buttons.ts';
import SelectionPanel from './SelectionPanel.svelte';
import Violation from './Violation.svelte';
import type { RaftScenario } from '../scenario.ts';
import { fullView } from './view.ts';

type RaftPlayer = PlayerOf<RaftScenario>;

interface Props {
  scenario: RaftScenario;
  question: string;
  id?: string;
  player?: RaftPlayer;
  /** The first tab. */
  stage?: TabId;
  /** Defaults to all tabs that apply to the scenario. */
  tabs?: readonly TabId[];
  /** The virtual time that runs after an action on a server or message. */
  forTicks?: number;
  /** A drawing that replaces `stage` as the first tab, and the label of that tab. */
  opening?: Snippet<[RaftPlayer]>;
  openingLabel?: string;
  /** Replaces the scenario's buttons beside `opening` or, with `controls`, in every tab. */
  openingButtons?: (state: RaftState, player: RaftPlayer) => readonly Button<RaftAction>[];
  /** Settings that follow the buttons. */
  controls?: Snippet;
  /** Content next to the ring, above the selection. Defaults to the term tape. */
  beside?: Snippet<[RaftPlayer]> | undefined;
  /** See Figure.svelte. */
  storyPresses?: number;
  hasStory?: boolean;
  stopsAtEvents?: boolean;
}
let {
  scenario,
  question,
  id = scenario.id,
  player = new Player(scenario),
  stage = 'ring',
  tabs = scenario.initial.clients.length > 0
    ? ['ring', 'space-time', 'logs', 'clients']
    : ['ring', 'space-time', 'logs'],
  opening,
  openingLabel = 'Overview',
  openingButtons,
  forTicks = 400_000,
  controls,
  beside,
  storyPresses,
  hasStory,
  stopsAtEvents,
}: Props = $props();

const LABELS: Readonly<Record<TabId, string>> = {
  ring: 'Ring',
  'space-time': 'Space-time',
  logs: 'Logs',
  clients: 'Clients',
};

/** Each cue starts a root branch, which resets the selection. The reader's actions keep it. */
const rootId = $derived(player.branches.list.findLast(({ parent }) => parent < 0)?.id);
let selected = $derived.by((): Selection | undefined => {
  void rootId;
  return undefined;
});

function onselect(selection: Selection | undefined): void {
  player.pause();
  selected = selection;
}

/** Performs an action at the cursor, or just after the send if its message has already arrived. */
function act(action: RaftAction): void {
  const cursor = beforeActing(player.state, player.cursor, action);
  if (cursor !== player.cursor) player.seek(cursor);
  player.act(action);
}

function actionOf(key: string): RaftAction | undefined {
  const presets = player.buttons.filter(
    ({ action }) => action.do === 'tell' || action.do === 'stage',
  );
  const button =
    presets[Number(key) - 1] ??
    buttonsFor(player.state, selected, forTicks).find((one) => one.key === key);
  return button?.unavailable === undefined ? button?.action : undefined;
}

function onkeydown(event: KeyboardEvent): void {
  const isTyped = (event.target as HTMLElement).closest(
    'input:not([type="range"]), textarea, select',
  );
  if (event.ctrlKey || event.altKey || event.metaKey || isTyped) return;
  const action = actionOf(event.key);
  if (!action) return;
  event.preventDefault();
  act(action);
}

const bodies: Readonly<Record<TabId, Snippet<[RaftPlayer]>>> = {
  ring,
  'space-time': spaceTime,
  logs,
  clients,
};
const otherTabs = $derived(
  tabs
    .filter((tab) => opening || tab !== stage)
    .map((tab) => ({ id: tab, label: LABELS[tab], body: bodies[tab] })),
);
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (only hears keys that nothing inside has used) -->
<div {onkeydown}>
  <Figure
    {player}
    {id}
    {question}
    stageHeight="19rem"
    stageLabel={opening ? openingLabel : LABELS[stage]}
    stage={opening ?? bodies[stage]}
    actions={(_, tab) =>
      (tab === 'stage' || controls) && openingButtons
        ? openingButtons(player.state, player)
        : player.buttons}
    tabs={otherTabs}
    {controls}
    {storyPresses}
    {hasStory}
    {stopsAtEvents}
  />
</div>

{#snippet ring(player: RaftPlayer)}
  {const { violation } = $derived(player.state)}
  <div class="ring-and-words">
    <RaftCluster
      view={fullView(player.state)}
      nowTicks={player.nowTicks}
      {selected}
      {onselect}
      onpartition={(groups) => act({ do: 'partition', groups, forTicks })}
    />
    <div class="beside ui-stack">
      {#if violation}<Violation {violation} onshow={(entry) => player.seek(entry + 1)} />{/if}
      {#if beside}{@render beside(player)}{:else}<TermTape
          terms={player.state.terms}
          nodes={player.state.nodes}
          shown={4}
        />{/if}
      <SelectionPanel
        {player}
        state={player.state}
        {selected}
        {forTicks}
        {act}
        advice="Select a server or a message to act on it. Draw a line across the ring to partition the network."
      />
    </div>
  </div>
{/snippet}

{#snippet spaceTime(player: RaftPlayer)}
  <Lazy
    load={() => import('./SpaceTime.svelte')}
    props={{ state: player.state, nowTicks: player.nowTicks, selected, onselect }}
  />
  <SelectionPanel {player} state={player.state} {selected} {forTicks} {act} />
{/snippet}

{#snippet logs(player: RaftPlayer)}
  <LogMap {player} />
{/snippet}

{#snippet clients(player: RaftPlayer)}
  {const { operations, clients: all, nowTicks } = $derived(player.state)}
  <div class="ui-stack">
    <Lazy
      load={() => import('./ClientHistory.svelte')}
      props={{ picture: liveHistory(operations, all, nowTicks, 1_000_000) }}
    />
    <Lazy load={() => import('./OperationTable.svelte')} props={{ operations }} />
  </div>
{/snippet}

<style>
.ring-and-words {
  --link: var(--line);

  display: grid;
  grid-template-columns: minmax(0, 32rem) minmax(16rem, 1fr);
  gap: var(--space-6);
  align-items: start;
}

.beside {
  gap: var(--space-4);
  isolation: isolate; /* painted once and reused while the ring animates */
}

@container figure (width < 46rem) {
  .ring-and-words {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .beside {
    display: flex;
    flex-direction: column-reverse;
  }
}

/* A phone has room only for the ring and the selection. An exercise also keeps the advice. */
@media (width < 40rem) {
  .ring-and-words .beside > :global(.tape),
  .beside > :global(.picked:has(> .ui-note):not(.exercise *)) {
    display: none;
  }

  .ring-and-words .beside > :global(.picked) {
    min-height: 0;
  }

  :global(.exercise) .ring-and-words {
    --scene-height: 15rem;
  }
}

/* In the margin and in a sheet (beside.css), the ring shrinks to fit the window. */
:global([data-beside]:not([data-code], [data-full-screen])) .ring-and-words {
  --scene-height-wide: clamp(18rem, var(--stage-room) - 1rem, 21rem);

  grid-template-columns: minmax(0, 1fr) 15.5rem;
  gap: var(--space-3);

  .beside {
    display: grid;
    gap: var(--space-2);
  }
}

:global([data-sheet]) .ring-and-words {
  --scene-height: clamp(14.5rem, var(--stage-room) - 10rem, 19rem);
}
</style>

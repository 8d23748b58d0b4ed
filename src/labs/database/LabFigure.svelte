<script lang="ts">
// The figure of the database lab. Its views are the database itself, a space-time diagram, the
// bytes of the selected or current message, and the client history.
//
// Keyboard shortcuts, anywhere in the figure:
//     c p o s g   the selected server: crash or restart, pause or resume, isolate, disk, drain
//     d l u       the selected message: drop, delay, duplicate

import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { Player, type PlayerOf } from '../../kit/play/player.svelte.ts';
import Figure from '../../kit/ui/Figure.svelte';
import Lazy from '../../kit/ui/Lazy.svelte';
import SelectField from '../../kit/ui/SelectField.svelte';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import type { ClusterAction } from '../../kit/worlds/raft/actions.ts';
import { beforeActing } from '../../kit/worlds/raft/picked.ts';
import Violation from '../../kit/worlds/raft/Violation.svelte';
import Picked from './Picked.svelte';
import { buttonsOf, clusterButtons, FOR_TICKS, messageSentence } from './picked.ts';
import Stage from './Stage.svelte';

type LabPlayer = PlayerOf<DatabaseScenario>;

let { scenario }: { scenario: DatabaseScenario } = $props();

const WINDOW_TICKS = 40_000;
const LOADS = [0, 20, 50, 100, 200];

// svelte-ignore state_referenced_locally (a new scenario is a new figure)
const player = new Player(scenario);
let selected: Selection | undefined = $state.raw();

const message = $derived(
  selected?.kind === 'message'
    ? player.state.cluster.network.messages.find(({ id }) => id === selected?.id)
    : undefined,
);

function onselect(selection: Selection | undefined): void {
  player.pause();
  selected = selection;
}

/** Performs an action at the cursor. An action on a message that has arrived precedes the arrival. */
function act(action: DatabaseAction): void {
  const cursor = beforeActing(player.state.cluster, player.cursor, action as ClusterAction);
  if (cursor !== player.cursor) player.seek(cursor);
  player.act(action);
}

function onkeydown(event: KeyboardEvent): void {
  const isTyped = (event.target as HTMLElement).closest(
    'input:not([type="range"]), textarea, select',
  );
  if (event.ctrlKey || event.altKey || event.metaKey || isTyped) return;
  const button = buttonsOf(player.state, selected).find(({ key }) => key === event.key);
  if (!button || button.unavailable !== undefined) return;
  event.preventDefault();
  act(button.action);
}
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (only hears keys that nothing inside has used) -->
<div {onkeydown}>
  <Figure
    {player}
    question="Can you make it lose a single coin?"
    stageHeight="36rem"
    stageLabel="Database"
    {stage}
    tabs={[
      { id: 'space-time', label: 'Space-time', body: spaceTime },
      { id: 'bytes', label: 'Bytes', body: bytes },
      { id: 'clients', label: 'Clients', body: clients },
      { id: 'metrics', label: 'Metrics', body: metrics },
    ]}
    actions={({ state }) => clusterButtons(state)}
    {controls}
    source={false}
  />
</div>

{#snippet controls(player: LabPlayer)}
  <SelectField
    label="Transactions per second"
    options={LOADS}
    value={player.state.perSecond}
    onchoose={(perSecond) => act({ do: 'load', perSecond, forTicks: FOR_TICKS })}
  />
{/snippet}

{#snippet stage(player: LabPlayer)}
  {@const { violation } = player.state.cluster}
  {#if violation}<Violation {violation} onshow={(entry) => player.seek(entry + 1)} />{/if}
  <Stage {player} {selected} {onselect} {act} />
{/snippet}

{#snippet spaceTime(player: LabPlayer)}
  <Lazy
    load={() => import('../../kit/draw/SpaceTime.svelte')}
    props={{
      state: player.state.cluster,
      nowTicks: player.nowTicks,
      windowTicks: WINDOW_TICKS,
      hidden: ['heartbeat'],
      selected,
      onselect,
    }}
  />
  <Picked {player} {selected} {act}>
    {#if !selected}Select a message or a lane to act on it.{/if}
  </Picked>
{/snippet}

{#snippet bytes(player: LabPlayer)}
  {@const { event } = player.entry ?? {}}
  {@const id =
    message?.id ??
    (event && 'message' in event && typeof event.message === 'number' ? event.message : 0)}
  {@const one = player.state.cluster.network.messages.find((known) => known.id === id)}
  {#if player.playing}
    <p>Pause the simulation to inspect a message.</p>
  {:else if one}
    <p><b>{one.name}</b>, {messageSentence(one)}</p>
    {#key id}
      <Lazy
        load={() => import('./MessageBytes.svelte')}
        props={{ scenario, history: player.run.history, message: id, name: one.name }}
      />
    {/key}
  {:else}
    <p>Step to a message event, or select a message under Space-time.</p>
  {/if}
{/snippet}

{#snippet clients(player: LabPlayer)}
  <Lazy load={() => import('./Judged.svelte')} props={{ player }} />
{/snippet}

{#snippet metrics(player: LabPlayer)}
  <Lazy load={() => import('./Metrics.svelte')} props={{ state: player.state }} />
{/snippet}

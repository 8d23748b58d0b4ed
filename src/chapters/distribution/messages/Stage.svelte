<script lang="ts">
// The stage of the failure detector figure: a space-time diagram with a bar under each suspecting
// server's lane, and a row per server with its view of its peers and its controls.
import type { Selection } from '../../../kit/draw/cluster-selection.ts';
import { letterOf } from '../../../kit/draw/nodes.ts';
import SpaceTime from '../../../kit/draw/SpaceTime.svelte';
import type { Sheet } from '../../../kit/draw/space-time.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { plural } from '../../../kit/ui/format.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Picked from '../../../kit/worlds/raft/Picked.svelte';
import { beforeActing } from '../../../kit/worlds/raft/picked.ts';
import type { MessagesAction } from './actions.ts';
import { opinionText, serverButtons, suspicionLines } from './lines.ts';
import { FOR_TICKS, type MessagesScenario } from './scenario.ts';
import { conditionOf } from './story.ts';

interface Props {
  player: PlayerOf<MessagesScenario>;
  fixedTimeout?: boolean;
}
let { player, fixedTimeout = false }: Props = $props();

const WINDOW_TICKS = 420_000;
const TIMEOUTS_MS = [60, 80, 100, 120, 160, 200, 300];

let selected: Selection | undefined = $state.raw();

const now = $derived(player.state);

function onselect(selection: Selection | undefined): void {
  player.pause();
  selected = selection;
}

/** Performs an action. If its message is no longer in flight, rewinds to just after the send. */
function act(action: ClusterAction): void {
  const cursor = beforeActing(now.cluster, player.cursor, action);
  if (cursor !== player.cursor) player.seek(cursor);
  player.act(action as MessagesAction);
}
</script>

{#snippet besides(sheet: Sheet)}
  {#each suspicionLines(now, sheet) as { key, of, isFalse, from, to, lane, nameAt } (key)}
    <g class="suspicion" data-node={of} data-false={isFalse ? '' : undefined}>
      {#if sheet.direction === 'across'}
        <path d="M{from} {lane}H{to}" />
        <text class="mono" x={nameAt} y={lane + 13}>{letterOf(of)}?</text>
      {:else}
        <path d="M{lane} {from}V{to}" />
        <text class="mono" x={lane + 4} y={nameAt + 10}>{letterOf(of)}?</text>
      {/if}
    </g>
  {/each}
{/snippet}

<div class="diagram">
  <SpaceTime
    state={now.cluster}
    nowTicks={player.nowTicks}
    windowTicks={WINDOW_TICKS}
    {selected}
    {onselect}
    {besides}
  />
</div>

<Picked
  {player}
  state={now.cluster}
  {selected}
  forTicks={FOR_TICKS}
  {act}
  advice="Each line is a heartbeat. Select one to drop or delay it."
/>

<p class="ui-note">When each server last heard from its peers</p>
<ul>
  {#each now.cluster.nodes as node (node.id)}
    <li class="ui-row">
      <p class="who">
        <span class="node" data-node={node.id}>{letterOf(node.id)}</span>
        {conditionOf(node)}
      </p>
      {#each now.opinions.filter(({ by }) => by === node.id) as opinion (opinion.of)}
        <p
          class="opinion ui-mono"
          data-suspected={opinion.suspectedTicks === undefined ? undefined : ''}
        >
          <b>{letterOf(opinion.of)}</b>
          {node.machine === 'down' ? '–' : opinionText(opinion, now.cluster.nowTicks)}
        </p>
      {/each}
      <Actions {player} buttons={serverButtons(node)} isSecondary />
    </li>
  {/each}
</ul>

<div class="ui-row">
  {#if !fixedTimeout}
    <SelectField
      label="Suspect after"
      options={TIMEOUTS_MS}
      value={now.timeoutTicks / 1000}
      textOf={(ms) => `${ms} ms`}
      onchoose={(ms) => player.act({ do: 'timeout', timeoutTicks: ms * 1000, forTicks: FOR_TICKS })}
    />
  {/if}
  <p class="ui-note">
    {plural(now.falseCount, 'false suspicion')} so far (the suspected server had not crashed).
  </p>
</div>

<style>
.diagram {
  min-height: 10rem;
}

.suspicion path {
  fill: none;
  stroke: var(--tone);
  stroke-width: 4;
}

.suspicion[data-false] path {
  stroke-dasharray: 3 3;
}

.diagram .suspicion text {
  font-size: 12px;
  font-weight: 700;
  fill: var(--ink);
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 3px;
}

ul {
  margin-block-end: var(--space-2);
}

li {
  --gap: var(--space-1);

  padding-block: var(--space-1);
  border-block-end: 1px solid var(--line);
}

li > :global(.figure-actions) {
  flex: 1 1 18rem;
  justify-content: end;
  padding: 0;
}

.who {
  width: 5rem;
}

.opinion {
  min-width: 13ch;
  font-size: var(--text-min);
  padding-inline: 3px;
  border: var(--stroke) solid transparent;
}

[data-suspected] {
  background: var(--c-corrupt-wash);
  border: var(--stroke) dashed var(--c-corrupt);
}
</style>

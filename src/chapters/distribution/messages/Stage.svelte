<script lang="ts">
// The stage of the failure detector exercises: a space-time diagram with a bar under each suspecting
// server's lane, and a row per server with its view of its peers and its controls.
import type { Selection } from '../../../kit/draw/cluster-selection.ts';
import LaneBars from '../../../kit/draw/LaneBars.svelte';
import { letterOf } from '../../../kit/draw/nodes.ts';
import SpaceTime from '../../../kit/draw/SpaceTime.svelte';
import type { Sheet } from '../../../kit/draw/space-time.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { plural } from '../../../kit/ui/format.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import SelectionPanel from '../../../kit/worlds/raft/SelectionPanel.svelte';
import { beforeActing } from '../../../kit/worlds/raft/selection-buttons.ts';
import type { MessagesAction } from './actions.ts';
import { FOR_TICKS, serverButtons } from './buttons.ts';
import type { Opinion } from './projection.ts';
import type { messages } from './scenario.ts';
import { conditionOf } from './story.ts';
import { SERVERS } from './world.ts';

let { player }: { player: PlayerOf<typeof messages> } = $props();

const WINDOW_TICKS = 420_000;

let selected: Selection | undefined = $state.raw();

const now = $derived(player.state);
const bars = $derived(
  now.suspicions.map(({ by, of, fromTicks, toTicks, isFalse }) => ({
    node: by,
    fromTicks,
    toTicks,
    label: `${letterOf(of)}?`,
    // A server can suspect both of its peers at once.
    track: SERVERS.filter((id) => id !== by).indexOf(of),
    isDashed: isFalse,
    color: { 'data-node': of },
  })),
);

function opinionText({ heardTicks, suspectedTicks }: Opinion): string {
  if (suspectedTicks !== undefined) return 'suspected';
  if (heardTicks === undefined) return 'not heard';
  return `${Math.round((now.cluster.nowTicks - heardTicks) / 1000)} ms ago`;
}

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
  <LaneBars {bars} {sheet} nowTicks={now.cluster.nowTicks} />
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

<SelectionPanel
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
      <p class="condition">
        <span class="node" data-node={node.id}>{letterOf(node.id)}</span>
        {conditionOf(node)}
      </p>
      {#each now.opinions.filter(({ by }) => by === node.id) as opinion (opinion.of)}
        <p
          class="opinion ui-mono"
          data-suspected={opinion.suspectedTicks === undefined ? undefined : ''}
        >
          <b>{letterOf(opinion.of)}</b>
          {node.machine === 'down' ? '–' : opinionText(opinion)}
        </p>
      {/each}
      <Actions {player} buttons={serverButtons(node)} isSecondary />
    </li>
  {/each}
</ul>

<p class="ui-note">
  {plural(now.falseCount, 'false suspicion')} so far (the suspected server had not crashed).
</p>

<style>
.diagram {
  min-height: 10rem;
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

.condition {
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

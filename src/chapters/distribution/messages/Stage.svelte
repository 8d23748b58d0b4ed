<script lang="ts">
// The stage of the failure detector figure: a space-time diagram with a bar under each suspecting
// server's lane, and a row per server with its view of its peers and its controls.
import type { Selection } from '../../../kit/draw/cluster-selection.ts';
import { letterOf, msText } from '../../../kit/draw/nodes.ts';
import SpaceTime from '../../../kit/draw/SpaceTime.svelte';
import type { Sheet } from '../../../kit/draw/space-time.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { MessagesAction } from './actions.ts';
import { messageActions, opinionText, serverActions, suspicionLines } from './lines.ts';
import type { MessagesScenario } from './scenario.ts';

interface Props {
  player: PlayerOf<MessagesScenario>;
  fixedTimeout?: boolean;
}
let { player, fixedTimeout = false }: Props = $props();

const WINDOW_TICKS = 420_000;
const TIMEOUTS_MS = [60, 80, 100, 120, 160, 200, 300];

let selected: Selection | undefined = $state.raw();

const now = $derived(player.state);
const nodes = $derived(now.cluster.nodes);
const message = $derived(
  selected && now.cluster.network.messages.find(({ id }) => id === selected?.id),
);
const fate = $derived(
  message?.fate === 'flying'
    ? `arrives at ${msText(message.arrivesAtTicks)}`
    : message?.fate === 'delivered'
      ? `received at ${msText(message.endedAtTicks ?? 0)}`
      : `lost: ${message?.reason}`,
);
const timeouts = $derived(
  [...new Set([...TIMEOUTS_MS, now.timeoutTicks / 1000])].sort((a, b) => a - b),
);

function onselect(selection: Selection | undefined): void {
  player.pause();
  selected = selection;
}

/** Performs an action. If its message is no longer in flight, rewinds to just after the send. */
function act(action: MessagesAction): void {
  if ('message' in action && message && message.fate !== 'flying') player.seek(message.entry + 1);
  player.act(action);
}

const stateText = (node: (typeof nodes)[number]) =>
  node.machine === 'up' && node.slowTicks > 0 ? 'slow' : node.machine;
const opinionsOf = (id: number) => now.opinions.filter(({ by }) => by === id);
const isRunning = (machine: string) => machine === 'up' || machine === 'paused';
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

<div class="picked">
  {#if message}
    <p>
      <b>Heartbeat</b> from {letterOf(message.from)} to {letterOf(message.to)}, {message.note}: sent
      at
      {msText(message.sentAtTicks)}, {fate}.
    </p>
    {#each messageActions(message) as { label, action, unavailable } (label)}
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={unavailable !== undefined}
        title={unavailable}
        onclick={() => act(action)}
      >
        {label}
      </button>
    {/each}
  {:else}
    <p class="hint">Each line is a heartbeat. Select one to drop or delay it.</p>
  {/if}
</div>

<p class="head">When each server last heard from its peers</p>
<ul class="servers">
  {#each nodes as node (node.id)}
    <li>
      <p class="who">
        <span class="node" data-node={node.id} data-machine={node.machine}>
          {letterOf(node.id)}
        </span>
        <span class="machine">{stateText(node)}</span>
      </p>
      <dl>
        {#each opinionsOf(node.id) as opinion (opinion.of)}
          <div data-suspected={opinion.suspectedTicks === undefined ? undefined : ''}>
            <dt>{letterOf(opinion.of)}</dt>
            <dd>{isRunning(node.machine) ? opinionText(opinion, now.cluster.nowTicks) : '–'}</dd>
          </div>
        {/each}
      </dl>
      <div class="buttons">
        {#each serverActions(node) as { label, action, isFault, unavailable }, at (at)}
          <button
            class="action"
            type="button"
            data-kind={isFault ? 'fault' : undefined}
            disabled={unavailable !== undefined}
            title={unavailable}
            aria-label="{label} {letterOf(node.id)}"
            onclick={() => act(action)}
          >
            {label}
          </button>
        {/each}
      </div>
    </li>
  {/each}
</ul>

<div class="foot">
  {#if !fixedTimeout}
    <label>
      <span>Suspect after</span>
      <select
        class="control control-mono"
        value={now.timeoutTicks / 1000}
        onchange={({ currentTarget }) =>
          act({
            do: 'timeout',
            timeoutTicks: Number(currentTarget.value) * 1000,
            forTicks: 300_000,
          })}
      >
        {#each timeouts as ms (ms)}<option value={ms}>{ms} ms</option>{/each}
      </select>
    </label>
  {/if}
  <p>
    <span class="count">{now.falseCount}</span>
    false {now.falseCount === 1 ? 'suspicion' : 'suspicions'} so far (the suspected server had not crashed).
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

.picked {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  min-height: 4rem;
  font-size: var(--text-ui);
}

.picked p {
  flex: 1 1 16rem;
  margin: 0;
}

.hint {
  color: var(--ink-soft);
}

.head {
  margin: 0 0 var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.servers {
  display: grid;
  margin: 0;
  padding: 0;
  list-style: none;
  border-block-start: 1px solid var(--line);
}

.servers li {
  display: grid;
  grid-template-columns: 7rem minmax(0, 1fr) auto;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  margin: 0;
  padding-block: var(--space-2);
  border-block-end: 1px solid var(--line);
}

.who {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  margin: 0;
}

.machine {
  color: var(--ink-soft);
}

.node[data-machine='down'] {
  outline: 2px dashed var(--c-lost);
  outline-offset: 1px;
  background: var(--surface);
  color: var(--ink-soft);
}

dl {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-4);
  margin: 0;
}

dl div {
  display: flex;
  gap: var(--space-2);
  min-width: 7.5rem;
  padding-inline: var(--space-2);
  border: var(--stroke) solid transparent;
}

dl div[data-suspected] {
  border: var(--stroke) dashed var(--c-corrupt);
  background: var(--c-corrupt-wash);
}

dt {
  font-family: var(--font-mono);
  font-weight: 700;
}

dd {
  margin: 0;
  font-family: var(--font-mono);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

.buttons .action {
  padding-inline: var(--space-3);
}

.buttons .action[data-kind='fault'],
.picked .action[data-kind='fault'] {
  padding-inline-start: 1.4rem;
}

.foot {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
  align-items: center;
  margin-block-start: var(--space-2);
}

.foot p {
  margin: 0;
  color: var(--ink-soft);
}

.count {
  font-family: var(--font-mono);
  font-weight: 600;
  color: var(--ink);
}

.foot label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  color: var(--ink-soft);
}

@container figure (width < 46rem) {
  .servers li {
    grid-template-columns: auto minmax(0, 1fr);
  }

  .buttons {
    grid-column: 1 / -1;
  }

  dl {
    gap: var(--space-1);
    justify-content: flex-end;
    font-size: var(--text-label);
  }

  dl div {
    gap: var(--space-1);
    min-width: 0;
    padding-inline: 3px;
  }
}
</style>

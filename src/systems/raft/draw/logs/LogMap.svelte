<script lang="ts">
// A whole Raft cluster: the client, the messages, and each server with its timer, its log and the
// values that it has applied. `--map-height` is the height that the drawing tries to fit.
//
//       ╭── Client  put [crab]
//     ╭─┴┬─ [A]  [no-op][crab]     [crab]
//     │  ╰─ [B]  [no-op][crab]      none
import type { Snippet } from 'svelte';
import { foldLabels } from '../../../../kit/draw/fold-labels.ts';
import Server from '../../../../kit/draw/Server.svelte';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { rovingStop } from '../../../../kit/ui/roving-stop.ts';
import Card from '../../../store/draw/map/Card.svelte';
import { short } from '../../../store/lsm/words.ts';
import { type Contents, contentsOfRequest } from '../../entries.ts';
import { faultText, isLearner, nodeText } from '../../labels.ts';
import type { OperationView } from '../../projection/clients.ts';
import type { MessageView } from '../../projection/network.ts';
import type { NodeView } from '../../projection/node.ts';
import { nodeOf, type RaftState } from '../../projection/state.ts';
import { progressOf } from '../raft-layout.ts';
import type { Selection } from '../selection.ts';
import {
  appliedKeysOn,
  colorOfTerm,
  columnsOf,
  cutOffRows,
  noteOf,
  recentlyDiscarded,
} from './layout.ts';
import ServerLog from './ServerLog.svelte';
import Traffic from './Traffic.svelte';
import { clientLink, HEAD_ROWS, isUnanswered, parcelsOf } from './traffic.ts';

interface Props {
  player: {
    readonly state: RaftState;
    readonly nowTicks: number;
    readonly isStill: boolean;
    readonly isMoving: boolean;
  };
  /** If only the logs matter, this many columns fill the width, and entries travel within them. */
  columnCount?: number;
  /** Replaces the client. */
  head?: Snippet | undefined;
  /** A selected leader shows its next and match index for each follower. */
  selected?: Selection | undefined;
  /** If set, every server and message is a button. */
  onselect?: (selection: Selection) => void;
  /** Absolutely positioned content above the drawing. */
  children?: Snippet;
}
let { player, columnCount, head, selected, onselect, children }: Props = $props();

/** All timers advance together in steps of about a pixel, so most frames redraw none. */
const TIMER_STEP_TICKS = 2000;
const OUTCOMES = { open: 'waiting…', ok: 'acknowledged', failed: 'rejected', unknown: 'gave up' };

const { state: now, nowTicks, isStill } = $derived(player);
const { nodes } = $derived(now);
const timerTicks = $derived(nowTicks - (nowTicks % TIMER_STEP_TICKS));
const operation = $derived(now.operations.at(-1));
const hasNoResponse = $derived(isUnanswered(now));
const selectedNode = $derived(selected?.kind === 'node' ? nodeOf(now, selected.id) : undefined);
const peers = $derived(selectedNode?.peers ?? []);
const columns = $derived(columnsOf(now, columnCount));
const parcels = $derived(parcelsOf(now).filter(({ message }) => isDrawn(message)));
const cardWidth = $derived(columnCount ? '1fr' : 'var(--card-width)');
/** The last track has room for a discarded entry or a next index. */
const tracks = $derived([
  ...columns.map(({ isWide }) =>
    isWide || columnCount ? `minmax(2.75rem, ${cardWidth})` : '2.5rem',
  ),
  nodes.some((node) => recentlyDiscarded(now, node).length > 0)
    ? '4.25rem'
    : `${peers.length > 0 ? 1.5 : 0.25}rem`,
]);

const progressOn = (id: number) => peers.find(({ peer }) => peer === id);

/** Large logs omit the messages that cannot change them. */
function isDrawn({ to, kind }: MessageView): boolean {
  if (kind === 'client') return !head;
  return columnCount ? nodeOf(now, to)?.machine === 'up' : nodeOf(now, to) !== undefined;
}

function timerLeft({ timer }: NodeView): number | undefined {
  return timer && 1 - progressOf(timer.setAtTicks, timer.endsAtTicks, timerTicks);
}

function roleOf(node: NodeView): string {
  if (node.machine === 'down' || node.machine === 'off') return '';
  return isLearner(node) ? 'learner' : node.role === 'pre-candidate' ? 'pre-vote' : node.role;
}

function responseTo({ call, key, outcome, result }: OperationView): Contents {
  if (hasNoResponse) return 'no response';
  if (call !== 'get' || outcome !== 'ok') return OUTCOMES[outcome];
  return result === null ? 'not found' : { key, value: result, sequence: 0 };
}

/** While the logs overflow and have the focus, the arrow keys scroll them. */
function keepArrows(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const { scrollWidth, clientWidth } = event.currentTarget;
  if (scrollWidth > clientWidth && event.key.startsWith('Arrow')) event.stopPropagation();
}
</script>

{#snippet cardOrText(contents: Contents)}
  {#if typeof contents === 'object'}<Card entry={contents} />{:else}{contents}{/if}
{/snippet}

<div class="log-map" style:--servers={nodes.length} style:--head-rows={HEAD_ROWS}>
  <div
    class="parts"
    {@attach onselect && rovingStop}
    {@attach foldLabels(() => [now, nowTicks, selected])}
  >
    {#if head}
      <div class="head">{@render head()}</div>
    {:else if now.clients.length > 0}
      <p class="client" data-part={now.clients.map((id) => `node-${id}`).join(' ')}>
        <b>Client {operation && now.clients.length > 1 ? letterOf(operation.client) : ''}</b>
        {#if operation}
          {const { call, key, outcome } = $derived(operation)}
          {const link = $derived(clientLink(now))}
          {call}
          {@render cardOrText(
            call === 'put' ? contentsOfRequest(operation) : key && short(key, 10),
          )}
          {#if link}via {letterOf(link[1])}{/if}
          <b
            class={{
              'ui-good': outcome === 'ok',
              'ui-bad': outcome === 'open' ? hasNoResponse : outcome !== 'ok',
            }}
          >
            {@render cardOrText(responseTo(operation))}
          </b>
        {:else}is idle{/if}
      </p>
    {/if}
    <div class="servers">
      <p class="heading">Log index</p>
      {#each nodes as node, at (node.id)}
        {const { id, machine, role, term } = $derived(node)}
        {const note = $derived(noteOf(node, now.nowTicks))}
        <div class="server" data-node={id} data-role={role}>
          <Server
            node={id}
            label={roleOf(node)}
            warning={faultText(node)}
            isCompact
            isDown={machine === 'down'}
            isLeader={role === 'leader'}
            isCandidate={role.endsWith('candidate')}
            isLearner={isLearner(node)}
            timerLeft={columnCount ? undefined : timerLeft(node)}
            isSelected={node === selectedNode}
            isTabStop={at === 0}
            description={nodeText(node)}
            onselect={onselect && (() => onselect({ kind: 'node', id }))}
          >
            <b class="term" style:color={colorOfTerm(term)}>term {term}</b>
            {#if onselect}<b aria-hidden="true">▾</b>{/if}
          </Server>
          {#if note}<b class={['note', { refusal: note.isRefusal }]} data-boxed>{note.text}</b>{/if}
        </div>
      {/each}
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (long logs scroll, by keys too) -->
    <div class="logs" role="group" aria-label="Logs" tabindex="0" onkeydowncapture={keepArrows}>
      <div style:--columns={tracks.join(' ')}>
        <p class="heading indexes" aria-hidden="true">
          {#each columns as { index } (index)}<span>{index}</span>{/each}
        </p>
        {#each nodes as node (node.id)}
          <ServerLog
            {now}
            {node}
            large={columnCount ? { parcels, nowTicks } : undefined}
            firstIndex={columns[0]?.index ?? 1}
            newestIndex={columns.at(-1)?.index ?? 1}
            progress={progressOn(node.id)}
            isAnimated={player.isMoving && !isStill}
          />
        {/each}
      </div>
    </div>
    {#if !columnCount && now.clients.length > 0}
      <div class="applied">
        <p class="heading">
          {selectedNode && peers.length > 0 ? `${letterOf(selectedNode.id)}’s view` : 'Applied'}
        </p>
        {#each nodes as node (node.id)}
          {const progress = $derived(progressOn(node.id))}
          {const lines = $derived(appliedKeysOn(now, node))}
          <div class={{ list: lines.length > 1 }} data-part="applied-{node.id}">
            <span class="sr-only">{letterOf(node.id)}:</span>
            {#if progress}
              <b class="progress">● match {progress.matchIndex}<br />▲ next {progress.nextIndex}</b>
            {:else if peers.length === 0 && node.machine !== 'down'}
              {#each lines as line, at (at)}{@render cardOrText(line)}{/each}
            {/if}
          </div>
        {/each}
      </div>
    {/if}
    <div>
      {#each cutOffRows(now) as { first, last, label } (first)}
        <p class="cut-off" style:--first={first} style:--rows={last - first + 1}><b>{label}</b></p>
      {/each}
    </div>
    <Traffic
      {now}
      parcels={parcels.filter(({ entry }) => !(columnCount && entry))}
      {nowTicks}
      {isStill}
      isMoving={player.isMoving}
      selectedId={selected?.kind === 'message' ? selected.id : undefined}
      onselect={onselect && ((id) => onselect({ kind: 'message', id }))}
    />
    <p class="key" aria-hidden="true">committed</p>
  </div>
  {@render children?.()}
</div>

<style>
.log-map {
  --row: clamp(
    2.9375rem,
    var(--map-height, min(var(--stage-room, 24rem) - 2rem, 22rem + var(--stage-spare) / 2)) /
      (var(--servers) + var(--head-rows)),
    4.75rem
  );
  --band-height: max(0.8125rem, var(--row) * 0.22);
  --bar-height: calc(var(--row) * 0.14);
  --card-height: max(1.65rem, var(--row) * 0.52);
  --card-width: calc(var(--card-height) * 2.15);
  --card-text: clamp(var(--text-min), var(--card-height) * 0.4, var(--text-ui));
  --network-width: clamp(4rem, 21cqw, 11rem);
  --server-width: 7.25rem;
  --applied-width: 4.75rem;
  position: relative;
  isolation: isolate;
  font-size: var(--text-min);
  line-height: 1.1;
}

.parts {
  display: grid;
  grid-template:
    '. client client client' calc(var(--row) * var(--head-rows) - 1rem)
    '. servers logs applied'
    / var(--network-width) var(--server-width) minmax(0, 1fr) auto;
}

.client {
  display: flex;
  grid-area: client;
  gap: 0.3rem;
  align-items: center;
  height: calc(var(--row) * 0.74);
  padding-inline: var(--space-2);
  background: var(--band);
  border-radius: 6px;
  font-size: var(--text-label);
  white-space: nowrap;
}

.client > b:has(:global(.entry)) {
  display: contents;
  font-weight: 400;
}

.head {
  z-index: 1;
  grid-area: 1 / 1 / 2 / -1;
}

.heading {
  height: 1rem;
  text-align: center;
  color: var(--ink-soft);
}

.key {
  position: absolute;
  inset: 0 auto auto 0;
  color: var(--s-committed);
}

.head ~ .key {
  top: calc(var(--row) * var(--head-rows) - 1rem);
}

.key::before {
  display: inline-block;
  width: 1em;
  height: 5px;
  margin-inline-end: 3px;
  background: currentColor;
  content: '';
}

.servers {
  grid-area: servers;
}

.servers .heading {
  padding-inline-end: var(--space-1);
  text-align: end;
}

.server {
  position: relative;
  height: var(--row);
  padding: max(3px, var(--row) * 0.08) var(--space-1) max(3px, var(--row) * 0.08) 0;
}

/* The rows are close together, so a machine's marks are inside its frame. */
.server :global {
  .machine.machine {
    --machine-text: clamp(var(--text-min), var(--row) * 0.2, var(--text-ui));
    --panel-height: 1.55em;
    box-shadow: none;
  }

  .machine :is(.crown, .question) {
    inset: 0.2em 3px auto auto;
    width: 18px;
    line-height: 0.85;
    text-align: center;
    fill: var(--on-solid);
  }

  .machine:has(.crown, .question) .light {
    display: none;
  }

  .machine:has(.tag) .panel span {
    display: none;
  }

  .machine .tag {
    top: 1px;
    right: 1px;
    padding-inline: 3px;
  }

  .contents {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-inline: var(--space-1);
    white-space: nowrap;
  }
}

.note {
  position: absolute;
  inset: auto calc(100% + 2px) 10% auto;
  z-index: 4;
  width: max-content;
  max-width: calc(var(--network-width) - 2px);
  padding: 1px 3px;
  background: var(--surface);
  border: 1px solid;
  border-radius: var(--radius);
  font-weight: 600;
  color: var(--r-candidate);
  pointer-events: none;
}

.refusal {
  background: var(--c-corrupt-wash);
  color: var(--wrong);
}

/* A reversed row stays scrolled to the newest entries, also in a still. */
.logs {
  display: flex;
  flex-direction: row-reverse;
  grid-area: logs;
  overflow: auto hidden;
  scrollbar-width: thin;
}

.logs > div {
  flex: 1 1 0;
}

.indexes {
  display: grid;
  grid-template-columns: var(--columns);
}

/* The columns narrow gradually when a discarded entry needs room. */
.logs :global(:is(.indexes, .log)) {
  transition: grid-template-columns var(--motion-step) var(--motion-ease);
}

.applied {
  position: relative;
  grid-area: applied;
  min-width: var(--applied-width);
  background: var(--band);
  border-radius: 6px;
}

.applied:has(.list) {
  --applied-width: clamp(4.25rem, 16cqw, 7rem);
}

.applied > div {
  display: flex;
  flex-direction: column;
  align-items: center;
  justify-content: center;
  width: min-content;
  min-width: 100%;
  height: var(--row);
  text-align: center;
  color: var(--ink-soft);
}

.applied :global(.entry.entry) {
  width: calc(var(--applied-width) - 8px);
}

/* With several keys, each card is one line. */
.list :global(.entry.entry) {
  --card-height: calc(var(--row) * 0.3);
  --card-text: var(--text-min);
  grid-auto-flow: column;
  gap: 3px;
  justify-content: space-between;
  padding-inline: 2px;
}

.progress {
  font-weight: 600;
  line-height: 1.3;
  color: var(--c-current);
  white-space: nowrap;
}

.cut-off {
  position: absolute;
  inset: calc((var(--head-rows) + var(--first)) * var(--row) - 1px) -2px auto -2px;
  height: calc(var(--rows) * var(--row) + 2px);
  padding: 2px calc(100% - var(--network-width)) 0 4px;
  border: 2px dashed var(--c-corrupt);
  border-radius: 6px;
  color: var(--c-corrupt);
  pointer-events: none;
}

@container figure (width < 34rem) {
  .log-map {
    --server-width: 3.9rem;
    --applied-width: 3rem;
    --card-text: var(--text-min);
  }

  .server :global(:is(.panel > span, .tag svg)) {
    display: none;
  }

  /* A tag wraps, so that it leaves the server's name visible. */
  .server :global(.machine .tag) {
    max-width: 60%;
    padding: 0 2px;
    line-height: 0.95;
    white-space: normal;
  }
}
</style>

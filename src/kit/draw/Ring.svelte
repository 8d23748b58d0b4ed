<script lang="ts">
// Draws servers on a ring, with messages traveling between them. Dragging a line across the ring
// partitions the servers on either side. Links and messages are SVG, and the machines lie above it.
//
//     <Ring state={player.state} nowTicks={player.nowTicks} bind:selected onpartition={...} />
//
// Elements that appear and disappear during playback have their own group. The site's style sheets
// use sibling selectors (`* + *`), so inserting an element restyles all of its siblings.
import '../styles/cluster.css';
import type { ClusterState } from '../worlds/projections/cluster.ts';
import type { MessageView } from '../worlds/projections/cluster-network.ts';
import type { NodeView } from '../worlds/projections/cluster-node.ts';
import type { Selection } from './cluster-selection.ts';
import { letterOf, MESSAGE_SHAPES, messageText, nodeText } from './nodes.ts';
import RaftClient from './RaftClient.svelte';
import RaftServer from './RaftServer.svelte';
import {
  chordsOf,
  groupsOf,
  labelSide,
  type Point,
  partitionByLine,
  placeMessage,
  placeNodes,
  progressOf,
  RING_HEIGHT,
  RING_WIDTH,
  spotOf,
  translate,
  wallOf,
} from './ring.ts';
import { rove } from './roving.ts';

interface Props {
  state: ClusterState;
  nowTicks: number;
  selected?: Selection | undefined;
  /** If absent, selection is disabled. */
  onselect?: ((selection: Selection | undefined) => void) | undefined;
  /** If absent, the reader cannot draw a partition. */
  onpartition?: ((groups: readonly (readonly number[])[]) => void) | undefined;
  /** Precedes the names by which a step highlights a node, in a figure with several rings. */
  partPrefix?: string;
}
let {
  state: cluster,
  nowTicks,
  selected,
  onselect,
  onpartition,
  partPrefix = '',
}: Props = $props();

/** Time for which a dropped message stays visible. */
const LOST_TICKS = 30_000;
const TIMER_STEP_TICKS = 3000;
const WALL_PX_MIN = 80;

let frame: HTMLElement | undefined = $state();
let stop = $state('');
let cutFrom: Point | undefined = $state.raw();
let cutTo: Point | undefined = $state.raw();

// Every event creates a new state, but these parts rarely change, so their dependents rarely rerun.
const { clients, network } = $derived(cluster);
const severed = $derived(network.severed);
const serversJson = $derived(JSON.stringify(cluster.nodes.map(({ id }) => id)));

const servers: number[] = $derived(JSON.parse(serversJson));
const places = $derived(placeNodes(servers, clients));
const chords = $derived(chordsOf(places, servers, severed));
const wall = $derived(wallOf(servers, groupsOf(servers, severed)));
const flying = $derived(network.messages.filter(({ fate }) => fate === 'flying'));
const lost = $derived(
  network.messages.filter(
    ({ fate, endedAtTicks = 0 }) => fate === 'dropped' && nowTicks - endedAtTicks < LOST_TICKS,
  ),
);
/** All timers advance together in steps of a pixel or two, so most frames redraw none. */
const timerTicks = $derived(nowTicks - (nowTicks % TIMER_STEP_TICKS));
const stops = $derived([...servers.map((id) => `n${id}`), ...flying.map(({ id }) => `m${id}`)]);
const stopNow = $derived(stops.includes(stop) ? stop : stops[0]);

function lostAt(message: MessageView): Point | undefined {
  const way = progressOf(message, message.endedAtTicks ?? message.sentAtTicks);
  return placeMessage(places, message, Math.max(way, 0.22));
}

function voteText({ machine, role, vote, votes, votesNeeded }: NodeView): string {
  if (machine === 'down' || role === 'leader') return '';
  if (role !== 'follower' && votesNeeded > 0) return `${votes} of ${votesNeeded} votes`;
  return vote ? `voted for ${letterOf(vote)}` : '';
}

const isSelected = (kind: Selection['kind'], id: number) =>
  selected?.kind === kind && selected.id === id;

function select(kind: Selection['kind'], id: number): void {
  onselect?.(isSelected(kind, id) ? undefined : { kind, id });
}

function onkeydown(event: KeyboardEvent, kind: Selection['kind'], id: number): void {
  if (event.key === 'Enter' || event.key === ' ') {
    event.preventDefault();
    select(kind, id);
  } else rove(event, frame, 'row', '[data-stop]');
}

/** Converts a pointer position to SVG coordinates. */
function pointOf({ clientX, clientY, currentTarget }: PointerEvent): Point {
  const { left, top, width } = (currentTarget as Element).getBoundingClientRect();
  const scale = RING_WIDTH / width;
  return { x: (clientX - left) * scale, y: (clientY - top) * scale };
}

function beginCut(event: PointerEvent): void {
  if (!onpartition || (event.target as Element).closest('[data-stop], .reach')) return;
  cutFrom = pointOf(event);
  cutTo = cutFrom;
  (event.currentTarget as Element).setPointerCapture(event.pointerId);
}

function endCut(): void {
  const from = cutFrom;
  const to = cutTo;
  cutFrom = undefined;
  cutTo = undefined;
  if (!from || !to || Math.hypot(to.x - from.x, to.y - from.y) < WALL_PX_MIN) return;
  const groups = partitionByLine(places, servers, from, to);
  if (groups) onpartition?.(groups);
}
</script>

<div
  class="frame"
  role="group"
  aria-label="Servers and messages in flight"
  style:aspect-ratio="{RING_WIDTH} / {RING_HEIGHT}"
  bind:this={frame}
>
  {#each clients as id (id)}
    <RaftClient
      {id}
      operations={cluster.operations}
      spot={spotOf(places.get(id))}
      part="{partPrefix}node-{id}"
    />
  {/each}
  {#each cluster.nodes as node (node.id)}
    <RaftServer
      {node}
      spot={spotOf(places.get(node.id))}
      nowTicks={timerTicks}
      part="{partPrefix}node-{node.id}"
      isCompact
      isSelected={isSelected('node', node.id)}
      data-stop={onselect ? '' : undefined}
      role={onselect ? 'button' : 'img'}
      tabindex={onselect && stopNow === `n${node.id}` ? 0 : -1}
      aria-label={onselect ? undefined : nodeText(node)}
      aria-pressed={onselect ? isSelected('node', node.id) : undefined}
      onclick={() => select('node', node.id)}
      onfocus={() => (stop = `n${node.id}`)}
      onkeydown={(event) => onkeydown(event, 'node', node.id)}
    >
      {node.machine === 'down' ? 'down' : `term ${node.term}`}
      <span
        class="vote"
        class:unsure={!node.votePersisted}
        data-side={labelSide(places.get(node.id))}
      >
        {voteText(node)}
      </span>
      <!-- A button's name must include its visible text, so the description follows that text. -->
      {#if onselect}<span class="sr-only">{nodeText(node)}</span>{/if}
    </RaftServer>
  {/each}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions (drawing a line has buttons that do the same) -->
  <svg
    class="ring"
    class:cuttable={onpartition}
    viewBox="0 0 {RING_WIDTH} {RING_HEIGHT}"
    role="group"
    aria-label="Messages"
    onpointerdown={beginCut}
    onpointermove={(event) => cutFrom && (cutTo = pointOf(event))}
    onpointerup={endCut}
    onpointercancel={() => (cutFrom = cutTo = undefined)}
  >
    {#each chords as chord (chord.key)}
      <path
        class="chord"
        data-cut={chord.cut}
        d="M{chord.a.x} {chord.a.y}L{chord.b.x} {chord.b.y}"
      />
    {/each}
    {#if wall}
      <path class="wall" d="M{wall[0].x} {wall[0].y}L{wall[1].x} {wall[1].y}" />
    {/if}

    {#if onselect}
      <g>
        {#each flying as message (message.id)}
          <!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events (a wider target for the button that is drawn above) -->
          <circle
            class="reach"
            transform={translate(placeMessage(places, message, progressOf(message, nowTicks)))}
            onclick={() => select('message', message.id)}
          />
        {/each}
      </g>
    {/if}

    <g>
      {#each lost as message (message.id)}
        <path class="cross" transform={translate(lostAt(message))} d="M-5-5L5 5M-5 5L5-5" />
      {/each}

      {#each flying as message (message.id)}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (an image unless it can be picked) -->
        <g
          class="message"
          data-kind={message.kind}
          data-reply={message.isReply ? '' : undefined}
          data-selected={isSelected('message', message.id) ? '' : undefined}
          transform={translate(placeMessage(places, message, progressOf(message, nowTicks)))}
          data-stop={onselect ? '' : undefined}
          role={onselect ? 'button' : 'img'}
          tabindex={onselect && stopNow === `m${message.id}` ? 0 : -1}
          aria-label={messageText(message)}
          aria-pressed={onselect ? isSelected('message', message.id) : undefined}
          onclick={() => select('message', message.id)}
          onfocus={() => (stop = `m${message.id}`)}
          onkeydown={(event) => onkeydown(event, 'message', message.id)}
        >
          <circle class="focus" r="18" />
          <path class="mark" d={MESSAGE_SHAPES[message.kind]} />
          {#if isSelected('message', message.id)}<circle class="chosen" r="13" />{/if}
        </g>
      {/each}
    </g>

    {#if cutFrom && cutTo}
      <path class="cut" d="M{cutFrom.x} {cutFrom.y}L{cutTo.x} {cutTo.y}" />
    {/if}
  </svg>
</div>

<style>
.frame {
  --server-width: max(46px, 14.5cqw);
  --server-height: max(44px, 11cqw);
  --client-width: max(54px, 16cqw);
  --machine-text: var(--text-min);

  width: 100%;
  max-width: 30rem;
  margin-inline: auto;
  container: ring / inline-size;
  font-size: var(--text-min);
  user-select: none;
  contain: strict; /* the ring repaints every frame; its surroundings need not */
}

.vote {
  position: absolute;
  inset: calc(100% + 5px) auto auto 50%;
  translate: -50%;
  pointer-events: none;
  color: var(--ink-soft);
}

.vote[data-side='above'] {
  inset-block: auto calc(100% + 1.2em);
}

.vote[data-side='right'] {
  inset: 30% auto auto calc(100% + 8px);
  translate: none;
}

/* A vote that is not on disk yet. */
.unsure {
  text-decoration: underline;
  text-decoration-style: dashed;
  text-decoration-color: var(--c-volatile);
}

.cuttable {
  cursor: crosshair;
  touch-action: pan-y;
}

.chord {
  fill: none;
  stroke: var(--line);
  stroke-width: 1;
}

.chord[data-cut='both'] {
  stroke: var(--line);
  stroke-dasharray: 1 7;
}

.chord[data-cut='one'] {
  stroke: var(--line-strong);
  stroke-dasharray: 6 5;
}

.wall,
.cut {
  fill: none;
  stroke: var(--ink);
  stroke-width: 3;
  stroke-dasharray: 9 4 2 4;
}

.cut {
  stroke: var(--c-current);
}

[data-stop] {
  cursor: pointer;
  outline: none;
}

.cross {
  fill: none;
  stroke: var(--c-corrupt);
  stroke-width: 2.5;
}

.reach {
  r: 20px;
  cursor: pointer;
  fill: transparent;
}

/* A 44px touch target on a phone, where the drawing is scaled to 75%. */
@media (pointer: coarse) {
  .reach {
    r: 31px;
  }
}

.focus {
  fill: none;
  stroke: none;
  pointer-events: none;
}

.chosen,
.message:focus-visible .focus {
  fill: none;
  stroke: var(--c-current);
  stroke-width: 2.5;
}
</style>

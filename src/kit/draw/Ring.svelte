<script lang="ts">
// Draws servers on a ring, with messages traveling between them. Each role has a symbol (crown,
// question ring, dotted ring), and a timer is a shrinking arc. Dragging a line across the ring
// partitions the servers on either side.
//
//     <Ring state={player.state} nowTicks={player.nowTicks} bind:selected onpartition={...} />
//
// Elements that appear and disappear during playback have their own group. The site's style sheets
// use sibling selectors (`* + *`), so inserting an element restyles all of its siblings.
import '../styles/cluster.css';
import type { ClusterState } from '../worlds/projections/cluster.ts';
import type { MessageView } from '../worlds/projections/cluster-network.ts';
import type { Selection } from './cluster-selection.ts';
import { letterOf, MESSAGE_SHAPES, messageText } from './nodes.ts';
import RingServer from './RingServer.svelte';
import {
  chordsOf,
  groupsOf,
  type Point,
  partitionByLine,
  placeMessage,
  placeNodes,
  progressOf,
  RING_HEIGHT,
  RING_WIDTH,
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
}
let { state: cluster, nowTicks, selected, onselect, onpartition }: Props = $props();

/** Time for which a dropped message stays visible. */
const LOST_TICKS = 30_000;
const WALL_PX_MIN = 80;

let svg: SVGSVGElement | undefined = $state();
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
const stops = $derived([...servers.map((id) => `n${id}`), ...flying.map(({ id }) => `m${id}`)]);
const stopNow = $derived(stops.includes(stop) ? stop : stops[0]);

function lostAt(message: MessageView): Point | undefined {
  const way = progressOf(message, message.endedAtTicks ?? message.sentAtTicks);
  return placeMessage(places, message, Math.max(way, 0.22));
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
  } else rove(event, svg, 'row', '[data-stop]');
}

/** Converts a pointer position to SVG coordinates. */
function pointOf({ clientX, clientY }: PointerEvent): Point | undefined {
  const matrix = svg?.getScreenCTM();
  if (!matrix) return undefined;
  const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse());
  return { x, y };
}

function beginCut(event: PointerEvent): void {
  if (!onpartition || (event.target as Element).closest('[data-stop], .reach')) return;
  cutFrom = pointOf(event);
  cutTo = cutFrom;
  svg?.setPointerCapture(event.pointerId);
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

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (drawing a line has buttons that do the same) -->
<div class="frame" style:aspect-ratio="{RING_WIDTH} / {RING_HEIGHT}">
  <svg
    class="ring"
    class:cuttable={onpartition}
    viewBox="0 0 {RING_WIDTH} {RING_HEIGHT}"
    role="group"
    aria-label="Servers and messages in flight"
    bind:this={svg}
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

    {#each clients as id (id)}
      {@const place = places.get(id)}
      <g transform={translate(place)}>
        <rect class="client" x="-17" y="-17" width="34" height="34" />
        <text class="letter" data-client>{letterOf(id)}</text>
        <text class="role" y="35">client</text>
      </g>
    {/each}

    {#if onselect}
      <!-- Drawn below the servers, so a departing message does not intercept their clicks. -->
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

    {#each cluster.nodes as node (node.id)}
      <RingServer
        {node}
        place={places.get(node.id)}
        {nowTicks}
        isSelected={isSelected('node', node.id)}
        isStop={stopNow === `n${node.id}`}
        onpick={onselect && (() => select('node', node.id))}
        onfocus={() => (stop = `n${node.id}`)}
        onkeydown={(event) => onkeydown(event, 'node', node.id)}
      />
    {/each}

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
  width: 100%;
  max-width: 30rem;
  margin-inline: auto;
  container: ring / inline-size;
  contain: strict; /* the ring repaints every frame; its surroundings need not */
}

/* The drawing scales with its container, but its text stays at least 11px. */
.ring {
  --words: 13px;

  width: 100%;
  font-family: var(--font-ui);
  user-select: none;
}

@container ring (width < 24rem) {
  .ring {
    --words: 17px;
  }
}

@container ring (width < 19rem) {
  .ring {
    --words: 20px;
  }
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

.client {
  fill: var(--surface);
  stroke: var(--ink);
  stroke-width: var(--stroke);
}

.ring .letter {
  fill: var(--on-solid);
  font-family: var(--font-mono);
  font-size: 20px;
  font-weight: 700;
  text-anchor: middle;
  dominant-baseline: central;
}

.ring .letter[data-client] {
  fill: var(--ink);
  font-size: 18px;
}

.ring .role {
  font-size: max(14px, var(--words) - 1px);
  text-anchor: middle;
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

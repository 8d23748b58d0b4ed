<script lang="ts">
// The drawing of a Raft cluster: servers, clients, their links and the messages that travel on them.
//
//     <RaftCluster view={fullView(player.state)} nowTicks={player.nowTicks} />
//
// `--scene-height` and `--scene-height-wide` set its height on a narrow and a wide figure, and
// `--server-width`, `--server-height`, `--client-width` and `--client-height` the size of its nodes.
// With `--label-layer: 0`, the messages of a ring pass behind its servers.
//
// Elements that appear and disappear during playback have their own group. The site's style sheets
// use sibling selectors (`* + *`), so inserting an element restyles all of its siblings.
import type { Snippet } from 'svelte';
import type { HTMLAttributes } from 'svelte/elements';
import { foldLabels } from '../../../kit/draw/fold-labels.ts';
import Laptop from '../../../kit/draw/Laptop.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Server from '../../../kit/draw/Server.svelte';
import RaftLinks from './RaftLinks.svelte';
import { progressOf, type RaftLayout, ringLayout, type Spot, transformOf } from './raft-layout.ts';
import {
  type DrawnMessage,
  type DrawnServer,
  type Link,
  LOST_TICKS,
  type RaftView,
} from './raft-view.ts';
import type { Selection } from './selection.ts';

interface Props {
  view: RaftView;
  nowTicks: number;
  /** Defaults to a ring. A node without a spot is not drawn. */
  layout?: RaftLayout;
  hasTimers?: boolean;
  /** Draws smaller front panels, for servers as narrow as 44 px. */
  isCompact?: boolean;
  /** Draws each message at the middle of its link, for reduced motion. */
  isStill?: boolean;
  /** Precedes the names by which a step highlights a node, in a figure with several clusters. */
  partPrefix?: string;
  selected?: Selection | undefined;
  /** If set, every server and message that has a description is a button. */
  onselect?: ((selection: Selection | undefined) => void) | undefined;
  /** If set, dragging a line across the drawing partitions the servers on either side. */
  onpartition?: (groups: number[][]) => void;
  /** If set, pressing a link cuts or restores it. */
  onlink?: (link: Link, isCut: boolean) => void;
  /** The contents of a server. Defaults to its term and status. */
  inside?: Snippet<[DrawnServer]>;
  /** SVG content below the links, in a 100 by 100 view box. */
  ground?: Snippet;
  /** Absolutely positioned content above the drawing. */
  children?: Snippet;
}
let {
  view,
  nowTicks,
  layout: givenLayout,
  hasTimers = true,
  isCompact = false,
  isStill = false,
  partPrefix = '',
  selected,
  onselect,
  onpartition,
  onlink,
  inside = termAndStatus,
  ground,
  children,
}: Props = $props();

/** All timers advance together in steps of a pixel or two, so most frames redraw none. */
const TIMER_STEP_TICKS = 3000;

let root: HTMLElement | undefined = $state();
let lastFocused = $state('');

// Every event creates a new view. These parts rarely change, so their dependents use their text.
const idsJson = $derived(
  JSON.stringify([view.servers, view.clients].map((nodes) => nodes.map(({ id }) => id))),
);
const severedJson = $derived(JSON.stringify(view.severed));
const [serverIds, clientIds]: [number[], number[]] = $derived(JSON.parse(idsJson));
const severed: Link[] = $derived(JSON.parse(severedJson));

const layout = $derived(givenLayout ?? ringLayout(serverIds, clientIds));
const ports = $derived({ ...layout.spots, ...layout.ports });
const timerTicks = $derived(nowTicks - (nowTicks % TIMER_STEP_TICKS));
const messages = $derived(view.messages.filter(({ from, to }) => ports[from] && ports[to]));
const flying = $derived(messages.filter(({ lostAtTicks = Infinity }) => nowTicks < lostAtTicks));
const lost = $derived(
  messages.filter(
    ({ lostAtTicks = Infinity }) => lostAtTicks <= nowTicks && nowTicks < lostAtTicks + LOST_TICKS,
  ),
);
/** The drawing is one tab stop. It returns to the first server when its message has arrived. */
const tabStop = $derived(
  lastFocused.startsWith('node') || flying.some(({ id }) => lastFocused === `message-${id}`)
    ? lastFocused
    : `node-${serverIds[0]}`,
);

function placeOf({ from, to, sentAtTicks, arrivesAtTicks, lostAtTicks }: DrawnMessage): string {
  const atTicks = Math.min(nowTicks, lostAtTicks ?? nowTicks);
  const progress = isStill ? 0.5 : progressOf(sentAtTicks, arrivesAtTicks, atTicks);
  return transformOf(ports[from] as Spot, ports[to] as Spot, progress, layout.clearance);
}

function timerLeft({ timer }: DrawnServer): number | undefined {
  return hasTimers && timer
    ? 1 - progressOf(timer.setAtTicks, timer.endsAtTicks, timerTicks)
    : undefined;
}

const isPlaced = ({ id }: { readonly id: number }): boolean => id in layout.spots;

const isSelected = (kind: Selection['kind'], id: number): boolean =>
  selected?.kind === kind && selected.id === id;

function toggle(kind: Selection['kind'], id: number): void {
  onselect?.(isSelected(kind, id) ? undefined : { kind, id });
}

/** Returns the attributes that make a server or a message a button. */
function buttonOf(kind: Selection['kind'], id: number): HTMLAttributes<HTMLElement> {
  return {
    role: 'button',
    tabindex: tabStop === `${kind}-${id}` ? 0 : -1,
    'aria-pressed': isSelected(kind, id),
    onclick: () => toggle(kind, id),
    onfocus: () => (lastFocused = `${kind}-${id}`),
    onkeydown(event) {
      if (event.key !== 'Enter' && event.key !== ' ')
        return rove(event, root, 'row', '[role="button"]');
      event.preventDefault();
      toggle(kind, id);
    },
  };
}
</script>

<div
  class={['scene', layout.ring && ['ring', layout.ring]]}
  role="group"
  aria-label="Servers and messages in flight"
  style:--clients={clientIds.length}
  bind:this={root}
  {@attach foldLabels(() => [view, layout, nowTicks, selected, isStill])}
>
  <RaftLinks {layout} servers={serverIds} {severed} {onpartition} {onlink} {ground} />
  <div aria-hidden="true">
    {#each onselect ? flying.filter(({ description }) => description) : [] as message (message.id)}
      <!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events (a wider target for the message's button) -->
      <span
        class="reach"
        style:transform={placeOf(message)}
        onclick={() => toggle('message', message.id)}
      ></span>
    {/each}
    {#each lost as message (message.id)}
      <span class="cross" style:transform={placeOf(message)}></span>
    {/each}
  </div>
  {#each view.clients.filter(isPlaced) as { id, ...client } (id)}
    <div class="laptop" style:left="{layout.spots[id]?.[0]}%" style:top="{layout.spots[id]?.[1]}%">
      <Laptop {...client} part="{partPrefix}node-{id}" />
    </div>
  {/each}
  {#each view.servers.filter(isPlaced) as server (server.id)}
    {const { id, name, label, machine, role, warning, description } = $derived(server)}
    <div
      class="server"
      data-node={id}
      data-machine={machine}
      data-role={role}
      style:left="{layout.spots[id]?.[0]}%"
      style:top="{layout.spots[id]?.[1]}%"
      style:width={layout.sizes?.[id]?.[0]}
      style:height={layout.sizes?.[id]?.[1]}
      {...onselect && description ? buttonOf('node', id) : {}}
    >
      <Server
        node={id}
        {name}
        {label}
        {warning}
        {isCompact}
        isDown={machine === 'down'}
        isLeader={role === 'leader'}
        isCandidate={role === 'candidate'}
        isLearner={role === 'learner'}
        timerLeft={timerLeft(server)}
        isSelected={isSelected('node', id)}
        part="{partPrefix}node-{id}"
      >
        <div class="status ui-center">{@render inside(server)}</div>
      </Server>
      <!-- A button's name must include its visible text, so the description follows that text. -->
      {#if onselect}<span class="sr-only">{description}</span>{/if}
    </div>
  {/each}
  <div>
    {#each flying as message (message.id)}
      {const { id, kind, label, isReply, description } = $derived(message)}
      <span
        class={['message', { dot: label === '' }]}
        data-kind={kind}
        data-reply={isReply ? '' : undefined}
        style:transform={placeOf(message)}
        {...onselect && description ? buttonOf('message', id) : { 'aria-hidden': true }}
      >
        {label}{#if onselect}<span class="sr-only">{description}</span>{/if}
      </span>
    {/each}
  </div>
  <div class="notes">{@render children?.()}</div>
</div>

{#snippet termAndStatus({ term, status, isVolatile }: DrawnServer)}
  {#if term !== undefined}<span class="ui-soft">term {term}</span>{/if}
  <span class={{ volatile: isVolatile }}>{status}</span>
{/snippet}

<style>
.scene {
  position: relative;
  height: var(--scene-height, calc(19rem + var(--extra-height, 0rem)));
  container-type: size;
  isolation: isolate;
  font-size: var(--text-label);
  line-height: 1.25;
  user-select: none;
}

.crowded {
  --extra-height: 2rem;
}

.tall {
  --extra-height: 5rem;
}

.server,
.laptop,
.notes > :global(*) {
  position: absolute;
  z-index: 1;
}

.server {
  width: var(--server-width, 5.9em);
  height: var(--server-height, 5.2em);
  translate: -50% -50%;
  outline-offset: 5px;
}

.laptop {
  width: var(--client-width, min(5.6em, 90% / var(--clients)));
  height: var(--client-height, 4.2em);
  translate: -50% -50%;
}

.status {
  height: 100%;
  text-align: center;
  white-space: nowrap;
}

.volatile {
  text-decoration: underline;
  text-decoration-style: dashed;
  text-decoration-color: var(--c-volatile);
}

.message,
.reach,
.cross {
  position: absolute;
  inset: 0 auto auto 0;
  translate: -50% -50%;
  pointer-events: none;
  will-change: transform;
}

.message {
  padding: 1px 6px;
  background: var(--surface);
  border: 2px solid var(--m);
  border-radius: 1em;
  font-size: var(--text-min);
  font-weight: 600;
  white-space: nowrap;
}

/* On a phone, a label is wider than the gap between two servers of a ring. */
.ring .message:not(.dot, [data-folded]) {
  z-index: var(--label-layer, 2);
}

.dot {
  padding: 3px;
}

.dot:not([data-reply]) {
  background: var(--m);
}

.message[aria-pressed='true'] {
  outline: 3px solid var(--ink);
  outline-offset: 1px;
}

.reach {
  width: var(--target);
  height: var(--target);
  border-radius: 50%;
}

.reach,
.scene [role='button'] {
  cursor: pointer;
  pointer-events: auto;
}

.cross::before {
  content: '×';
  font-size: 1.5rem;
  font-weight: 700;
  color: var(--c-corrupt);
}

@container figure (width >= 40rem) {
  .scene {
    --machine-text: var(--text-ui);

    height: var(--scene-height-wide, calc(21rem + var(--extra-height, 0rem)));
    font-size: var(--text-ui);
  }

  .message {
    font-size: var(--text-label);
  }
}
</style>

<script lang="ts">
// The links and messages of LogMap.svelte. A message that carries a write looks like its entry.
import '../../../../kit/styles/messages.css';
import Card from '../../../store/draw/map/Card.svelte';
import { messageText } from '../../labels.ts';
import type { RaftState } from '../../projection/state.ts';
import type { Link } from '../raft-view.ts';
import { linksOf, type Parcel, pathOf, spotOf } from './traffic.ts';

interface Props {
  now: RaftState;
  parcels: readonly Parcel[];
  nowTicks: number;
  /** Draws each message at the middle of its link, for reduced motion. */
  isStill: boolean;
  /** While time is stopped, a dropped message is drawn where it ends. */
  isMoving: boolean;
  selectedId: number | undefined;
  onselect: ((id: number) => void) | undefined;
}
let { now, parcels, nowTicks, isStill, isMoving, selectedId, onselect }: Props = $props();

const { length } = $derived(now.nodes);

const isCut = ([a, b]: Link): boolean =>
  now.network.severed.some((link) => link.includes(a) && link.includes(b));
</script>

<div class="links">
  <svg class="ui-overlay" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    {#each linksOf(now, parcels) as link (link.join())}
      <path class={{ cut: isCut(link) }} d={pathOf(link, length)} />
    {/each}
  </svg>
</div>
<div class="traffic">
  {#each parcels as parcel (parcel.message.id)}
    {const { message, contents, moreCount, isRefusal, lostAtTicks } = $derived(parcel)}
    {const atTicks = $derived(message.fate === 'dropped' && !isMoving ? lostAtTicks : nowTicks)}
    {const [x, y] = $derived(spotOf(parcel, length, isStill ? undefined : atTicks))}
    {const isButton = $derived(onselect && message.fate === 'flying')}
    <svelte:element
      this={isButton ? 'button' : 'span'}
      class="message ui-pressable"
      data-kind={message.kind}
      style:transform="translate({x.toFixed(1)}cqw, {y.toFixed(2)}cqh)"
      {...isButton
        ? {
            type: 'button',
            tabindex: -1,
            'aria-pressed': message.id === selectedId,
            onclick: () => onselect?.(message.id),
          }
        : { 'aria-hidden': true }}
    >
      {#if atTicks >= lostAtTicks}
        <b class="cross">×</b>
      {:else}
        {#if typeof contents === 'object'}
          <Card entry={contents} />
        {:else}
          <b class={['label', { dot: !contents, reply: message.isReply, refusal: isRefusal }]}>
            {contents}
          </b>
        {/if}
        {#if moreCount > 0}<b class="more">+{moreCount}</b>{/if}
      {/if}
      {#if isButton}<span class="sr-only">{messageText(message)}</span>{/if}
    </svelte:element>
  {/each}
</div>

<style>
/* The servers' notes can lie between the two. */
.links,
.traffic {
  position: absolute;
  inset: 0 auto 0 0;
  width: var(--network-width);
  pointer-events: none;
}

.traffic {
  z-index: 3;
  container-type: size;
}

path {
  fill: none;
  stroke: var(--line-strong);
  opacity: 0.6;
}

.cut {
  stroke: var(--c-corrupt);
  stroke-dasharray: 2 5;
  opacity: 1;
}

.message {
  position: absolute;
  inset: 0 auto auto 0;
  display: flex;
  max-width: min(3.75rem, 56cqw);
  justify-content: center;
  translate: -50% -50%;
  will-change: transform;
}

button.message {
  pointer-events: auto;
}

/* A larger target for a finger. */
button::before {
  position: absolute;
  inset: min(0px, 50% - 1rem);
  content: '';
}

[aria-pressed='true'] {
  z-index: 1;
  outline: 3px solid var(--ink);
  outline-offset: 1px;
}

.label {
  padding: 1px 5px;
  background: var(--surface);
  border: 2px solid var(--m);
  border-radius: 1em;
  font-weight: 600;
  white-space: nowrap;
}

.dot {
  padding: 4px;
}

.dot:not(.reply),
.refusal {
  background: var(--m);
}

.refusal {
  --m: var(--wrong);
  color: var(--on-solid);
}

.more {
  position: absolute;
  inset: -0.6em -0.6em auto auto;
  z-index: 1;
  padding-inline: 3px;
  background: var(--ink);
  border-radius: 1em;
  color: var(--on-solid);
}

.cross {
  font-size: 1.5rem;
  color: var(--c-corrupt);
  paint-order: stroke;
  -webkit-text-stroke: 4px var(--surface);
}
</style>

<script lang="ts">
// The client, the store and the page cache, and the record and the reply that travel between them.
// A traveling copy is placed between two elements that are at rest, so it fits any key and width.
import { easeCubicInOut, interpolateObject } from 'd3';
import type { Attachment } from 'svelte/attachments';
import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import { magnificationOf } from '../../../kit/ui/magnification.ts';
import { short, visible } from '../../../kit/worlds/lsm/words.ts';
import type { ClientOperation } from '../../../kit/worlds/store/world.ts';
import { AT } from './journey.ts';
import type { Append } from './projection.ts';
import RecordBlock from './RecordBlock.svelte';

interface Props {
  append: Append | undefined;
  /** See `AT`. It is 0 without an append. */
  position: number;
  /** The client's next put. */
  next: ClientOperation;
  /** Set after a power cut, and `off` until the store restarts. */
  power: 'off' | 'restored' | undefined;
  /** The record's place in the log. */
  target: HTMLElement | undefined;
}
let { append, position, next, power, target }: Props = $props();

let root = $state() as HTMLElement;
let widthPx = $state(0);
let [client, buffer, cache]: (HTMLElement | undefined)[] = $state([]);

/** Returns the completed part of the motion between two positions. */
const phase = (from: number, to: number): number => ramp(position, [from, to]);
const isBetween = (from: number, to: number): boolean => from < position && position < to;

function boxOf(element: HTMLElement): Record<'x' | 'y' | 'width' | 'height', number> {
  const [{ x, y, width, height }, origin] = [element, root].map((one) =>
    one.getBoundingClientRect(),
  ) as [DOMRect, DOMRect];
  const zoom = magnificationOf(root);
  return {
    x: (x - origin.x) / zoom,
    y: (y - origin.y) / zoom,
    width: width / zoom,
    height: height / zoom,
  };
}

/**
 * The two ends are measured once, because measuring on each frame would force a second layout. A
 * copy that keeps the size of its destination needs no layout at all.
 */
function travel(
  from: HTMLElement | undefined,
  to: HTMLElement | undefined,
  span: [number, number],
  resizes = false,
): Attachment<HTMLElement> {
  return ({ style }) => {
    if (!from || !to || widthPx === 0) return;
    const end = boxOf(to);
    const boxAt = interpolateObject(boxOf(from), end);
    $effect(() => {
      const box = boxAt(easeCubicInOut(phase(...span)));
      const { width, height } = resizes ? box : end;
      const [x, y] = [box.x + (box.width - width) / 2, box.y + (box.height - height) / 2];
      style.transform = `translate(${x}px, ${y}px)`;
      style.width = `${width}px`;
      style.height = `${height}px`;
    });
  };
}

/** A longer call is shown without its value. */
const CALL_LENGTH_MAX = 10;
const [key, value] = $derived(append?.record.operation ?? next);
const assignment = $derived(`${visible(key)} = ${visible(value ?? '')}`);
const isAnswered = $derived(position >= AT.acknowledged);
const stage = $derived(!append ? 'ready' : isAnswered ? 'OK' : power ? 'no reply' : 'waiting…');
</script>

{#snippet record(isShown: boolean, framed: number | null = 1, summed = 1)}
  {#if append}
    <div class={['fill', { absent: !isShown || power }]}>
      <RecordBlock {append} {framed} {summed} />
    </div>
  {/if}
{/snippet}

<div class={['path', { idle: !append && !power }]} bind:this={root} bind:clientWidth={widthPx}>
  <div class="client" bind:this={client}>
    <Laptop
      name="Client"
      call="put {assignment.length > CALL_LENGTH_MAX ? short(key, CALL_LENGTH_MAX) : assignment}"
      {stage}
      tone={isAnswered ? 'success' : append && power ? 'trouble' : undefined}
    />
  </div>
  <div class="place">
    <Medium kind="memory" name="Store" note="its own buffer" part="store" isOff={power === 'off'} />
    <div class="rest" bind:this={buffer}>
      {@render record(
        position >= 0.65 && position <= AT.checksummed,
        phase(0.65, 0.95),
        phase(1.05, 1.9),
      )}
    </div>
  </div>
  <div class="place cache">
    <Medium
      kind="memory"
      name="Page cache"
      note={position >= AT.synced && !power ? 'keeps a copy' : 'the OS’s memory'}
      part="cache"
      isOff={power === 'off'}
    />
    <div class="rest" style:filter="grayscale({phase(3, 3.3)})" bind:this={cache}>
      {@render record(position >= AT.written)}
    </div>
  </div>
  {#if append && !power}
    {#if isBetween(0, 0.65)}
      {const payload = $derived(
        buffer?.querySelector<HTMLElement>('[data-part="payload"]') ?? undefined,
      )}
      <div class="moving" {@attach travel(client, payload, [0, 0.65])}>
        {@render record(true, null, 0)}
      </div>
    {:else if isBetween(AT.checksummed, AT.written)}
      <div class="moving" {@attach travel(buffer, cache, [2, 2.95])}>
        {@render record(true)}
      </div>
    {:else if isBetween(AT.written, AT.synced)}
      <div
        class="moving shape ui-center ui-mono"
        data-concept="volatile"
        style:opacity={phase(3, 3.1) - phase(3.85, 4)}
        {@attach travel(cache, target, [3, 3.85], true)}
      >
        {#each append.record.operation as text}<b>{visible(text ?? '')}</b>{/each}
      </div>
    {:else if isBetween(AT.synced, 4.45)}
      <div class="moving ui-center" {@attach travel(cache, buffer, [4, 4.45])}>
        <b class="shape reply" data-concept="durable">synced</b>
      </div>
    {:else if position >= 4.45 && !isAnswered}
      <div class="moving ui-center" {@attach travel(buffer, client, [4.5, 5])}>
        <b class="shape reply" data-concept="committed" style:opacity={1 - phase(4.85, 4.95)}>OK</b>
      </div>
    {/if}
  {/if}
</div>

<style>
.path {
  position: relative;
  display: grid;
  grid-template: 1fr 1fr / clamp(5.75rem, 22%, 9rem) minmax(0, 1fr);
  gap: var(--space-2);
  container-type: inline-size;
}

.client {
  --machine-text: clamp(var(--text-label), 2.6cqi, var(--text-ui));

  & :global(b) {
    white-space: normal;
    overflow-wrap: anywhere;
  }
}

.place {
  position: relative;
  display: grid;
}

/* Until the first append, the empty places recede behind the log. */
.idle .place {
  &::after {
    background: var(--line);
  }

  & :global(.medium) {
    background: none;
    border-color: var(--line-strong);
    color: var(--ink-soft);
  }
}

.cache {
  grid-column: 1 / -1;
}

/* An arrow leads to the next place. */
.place::after {
  position: absolute;
  inset: 100% 2.5rem auto auto;
  width: 1.25rem;
  height: var(--space-2);
  background: var(--ink-soft);
  clip-path: polygon(0 0, 100% 0, 50% 100%);
  content: '';
}

.rest {
  position: absolute;
  inset: 1.875rem var(--space-2) var(--space-2) auto;
  max-width: min(100% - var(--space-4), 78cqi - 2.75rem);
}

.fill {
  height: 100%;
}

.absent {
  visibility: hidden;
}

.moving {
  position: absolute;
  z-index: 2;
  top: 0;
  left: 0;
  contain: size layout;
  will-change: transform;
  pointer-events: none;
}

.moving.shape {
  justify-items: center;
  overflow: hidden;
  font-size: var(--text-ui);
  line-height: 1.15;
  white-space: pre;
}

.reply {
  padding: var(--space-1) var(--space-3);
  border-radius: 1rem;
  outline: 2px solid var(--surface);
}

/* The three places share one row, which leaves most of the height to the log. */
@container figure (width >= 38rem) {
  .path {
    grid-template: 1fr / 7.25rem repeat(2, minmax(0, 1fr));
  }

  .cache {
    grid-column: auto;
  }

  .place:not(.cache)::after {
    inset: 50% auto auto calc(100% - 0.375rem);
    rotate: -90deg;
  }
}
</style>

<script lang="ts">
// The client, the store and the page cache, and the record and the reply that travel between them.
import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import { type Trip, travel } from '../../../kit/draw/travel.svelte.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { short, visible } from '../../../systems/store/lsm/words.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';
import { AT, DURABLE_AT, placeAt } from './journey.ts';
import type { Append } from './projection.ts';
import RecordBlock from './RecordBlock.svelte';

interface Props {
  append: Append | undefined;
  /** See `AT`. It is 0 without an append. */
  position: number;
  /** The client's next put, unless the run has been rewound. */
  next: ClientOperation | undefined;
  /** Set after a power cut, and `off` until the store restarts. */
  power: 'off' | 'restored' | undefined;
  /** The record's place in the log. */
  target: HTMLElement | undefined;
}
let { append, position, next, power, target }: Props = $props();

/** The positions between which each motion happens. */
const SPANS = {
  send: [0, 0.65],
  frame: [0.65, 0.95],
  sum: [AT.framed + 0.05, AT.checksummed - 0.1],
  write: [AT.checksummed, AT.written - 0.05],
  sync: [AT.written, DURABLE_AT - 0.1],
  land: [DURABLE_AT, AT.synced],
  confirm: [AT.synced, AT.synced + 0.45],
  reply: [AT.synced + 0.5, AT.acknowledged],
  receive: [AT.acknowledged - 0.15, AT.acknowledged - 0.05],
} as const;
const CACHE_NOTES = { buffer: 'the OS’s memory', cache: 'not synced', disk: 'keeps a copy' };
const [[, SENT], [, CONFIRMED]] = [SPANS.send, SPANS.confirm];

let [client, buffer, cache, entrance]: (HTMLElement | undefined)[] = $state([]);

/** Returns the completed part of a motion. */
const phase = (span: readonly number[]): number => ramp(position, span);
const isBetween = (from: number, to: number): boolean => from < position && position < to;
const payloadIn = (box?: HTMLElement) => box?.querySelector('[data-part="payload"]') ?? undefined;
const along = (trip: Trip) => travel(() => position, trip);

/** A longer call is shown without its value. */
const CALL_LENGTH_MAX = 10;
const [key, value] = $derived(append?.record.operation ?? next ?? ['', '']);
const assignment = $derived(`${visible(key)} = ${visible(value ?? '')}`);
const place = $derived(placeAt(position));
const isAnswered = $derived(position >= AT.acknowledged);
const call = $derived(
  assignment.length > CALL_LENGTH_MAX ? short(key, CALL_LENGTH_MAX) : assignment,
);
const stage = $derived(
  !append ? (next ? 'ready' : 'idle') : isAnswered ? 'OK' : power ? 'no reply' : 'waiting…',
);
</script>

{#snippet record(isShown: boolean, framed: number | null = 1, summed = 1)}
  {#if append}
    <div class={['fill', { absent: !isShown || power }]}>
      <RecordBlock {append} {framed} {summed} isSynced={place === 'disk'} />
    </div>
  {/if}
{/snippet}

<div class="path">
  <div class="client" bind:this={client}>
    <Laptop
      name="Client"
      call={append || next ? `put ${call}` : 'no call'}
      {stage}
      tone={isAnswered ? 'success' : append && power ? 'trouble' : undefined}
    />
  </div>
  <div class="place">
    <Medium kind="memory" name="Store" note="its own buffer" part="store" isOff={power === 'off'} />
    <div class="rest" bind:this={buffer}>
      {@render record(
        position >= SENT && position <= AT.checksummed,
        phase(SPANS.frame),
        phase(SPANS.sum),
      )}
    </div>
  </div>
  <div class="place cache">
    <Medium
      kind="memory"
      name="Page cache"
      note={CACHE_NOTES[power ? 'buffer' : place]}
      part="cache"
      isOff={power === 'off'}
    />
    <div class="entrance" bind:this={entrance}></div>
    <div class="rest" style:filter="grayscale({phase(SPANS.land)})" bind:this={cache}>
      {@render record(position >= AT.written)}
    </div>
  </div>
  {#if append && !power}
    {#if isBetween(0, SENT)}
      <div {@attach along({ from: client, to: payloadIn(buffer), span: SPANS.send })}>
        {@render record(true, null, 0)}
      </div>
    {:else if isBetween(AT.checksummed, AT.written)}
      <div {@attach along({ from: buffer, to: cache, span: SPANS.write })}>
        {@render record(true)}
      </div>
    {:else if place === 'cache' && position > AT.written}
      <div
        class="ui-center"
        {@attach along({
          from: buffer,
          to: entrance,
          span: SPANS.sync,
        })}
      >
        <b class="shape reply">sync</b>
      </div>
    {:else if place === 'disk' && position < AT.synced}
      <Card
        entry={{ key, value }}
        {@attach along({ from: payloadIn(cache), to: target, span: SPANS.land, resizes: true })}
      />
    {:else if isBetween(AT.synced, CONFIRMED)}
      <div class="ui-center" {@attach along({ from: cache, to: buffer, span: SPANS.confirm })}>
        <b class="shape reply" data-concept="durable">synced</b>
      </div>
    {:else if position >= CONFIRMED && !isAnswered}
      <div class="ui-center" {@attach along({ from: buffer, to: client, span: SPANS.reply })}>
        <b class="shape reply" data-concept="committed" style:opacity={1 - phase(SPANS.receive)}>
          OK
        </b>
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

/* The sync request stops here, beside the record. */
.entrance {
  position: absolute;
  inset: 1.875rem auto var(--space-2) 0;
  width: 3rem;
}

.fill {
  height: 100%;
}

.absent {
  visibility: hidden;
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

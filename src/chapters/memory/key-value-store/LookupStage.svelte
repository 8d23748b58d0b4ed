<script lang="ts">
// The drawing of the hash table. A key travels from the client through the hash function to its
// bucket, and the value returns.

import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Probe from '../../../kit/draw/Probe.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/text/format.ts';
import BucketBins from '../../../systems/store/draw/BucketBins.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { bitsOf, bitText, currentKey, hashCount } from '../../../systems/store/projections/hash.ts';
import type { KeyPlace } from './projection.ts';
import type { hashTable } from './scenario.ts';

let { player }: { player: PlayerOf<typeof hashTable> } = $props();

const DIGITS = 8;

const { table, call, request, keyAt, found, result, isLost } = $derived(player.state);
const before = $derived(player.leg?.before);
const progress = $derived(player.leg?.progress);
const lookup = $derived(isLost ? undefined : table.lookup);
const previous = $derived(before && currentKey(before.table));
const count = $derived(table.buckets.length);
const bits = $derived(bitsOf(count));
const depth = $derived(Math.max(3, ...table.buckets.map(({ length }) => length)));
/** The entries that a get has compared with its key, and passed. */
const passed = $derived(
  call?.startsWith('get') && lookup
    ? table.buckets[lookup.bucket]!.slice(0, table.at?.position ?? (result ? Infinity : 0))
    : [],
);
const hasArrived = $derived(before?.keyAt !== 'hash' || (progress ?? 1) > 0.8);

/** Once the key has arrived, the digits of its hash appear, and then the wire to its bucket. */
const hashing = $derived(keyAt === 'hash' ? (progress ?? 1) : 1);
const hash = $derived(lookup ? bitText(lookup.hash, DIGITS) : '');
const digits = $derived(hash.slice(0, ramp(hashing, [0.45, 0.75]) * DIGITS).padEnd(DIGITS, '·'));
const trips = $derived([
  { part: 'request', from: `at-${before?.keyAt}`, span: [0, keyAt === 'hash' ? 0.5 : 0.8] },
  { part: 'current', from: keyAt ? undefined : `at-${before?.keyAt}` },
  { part: 'reply', from: 'current' },
]);
</script>

{#snippet place(name: KeyPlace)}
  <div class="place {name}" data-part="at-{name}">
    {#if request && keyAt === name}<Card entry={request} part="request" />
    {:else if found && name === 'client'}<Card entry={found} part="reply" />
    {:else if lookup && name === 'hash'}<Card entry={{ key: lookup.key }} class="input" />{/if}
  </div>
{/snippet}

<div
  class={['stage', { large: count > 8 }]}
  style:--depth={depth}
  {@attach travel(() => progress, trips)}
>
  <div class="caller">
    <Laptop name="Client" call={call ?? 'no call'} stage={found || before ? '' : (result ?? '')} />
    {@render place('client')}
  </div>
  <div class="ui-panel function" data-part="hash">
    <b>Hash function</b>
    {@render place('hash')} →
    <p class="ui-mono">…{digits.slice(0, -bits)}<mark>{digits.slice(-bits)}</mark></p>
  </div>
  <div class="table">
    {#if lookup && hashing > 0.8}
      <svg class="wire" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
        <path
          d="M0.96 0 V0.35 H{(lookup.bucket + 0.5) / count} V1"
          vector-effect="non-scaling-stroke"
        />
      </svg>
    {/if}
    <Medium
      kind="memory"
      name="Hash table in memory"
      note={isLost
        ? 'erased by the restart'
        : `${plural(hashCount(table), 'entry', 'entries')} in ${count} buckets`}
    >
      <BucketBins
        table={isLost || hashing <= 0.8 ? { ...table, at: undefined } : table}
        depthMin={depth}
        isBinary
      >
        {#snippet visitor()}{@render place('bucket')}{/snippet}
        {#snippet entry({ key, value }, isCurrent)}
          {#if isCurrent && keyAt === 'bucket' && hasArrived}
            <Probe from={result ? undefined : 'previous'} {progress} />
          {/if}
          <Card
            entry={{ key, value, record: isLost ? 'lost' : undefined }}
            part={isCurrent ? 'current' : key === previous ? 'previous' : ''}
            class={{ passed: passed.some((one) => one.key === key) }}
            isRow={depth > 4}
            data-action={JSON.stringify({ do: 'get', key })}
          />
        {/snippet}
      </BucketBins>
    </Medium>
  </div>
</div>

<style>
.stage {
  --bank-room: clamp(9rem, var(--stage-room, 100rem) - 10.5rem, 12.5rem);
  --mouth: 2.375rem;
  --slot: max(1.125rem, (var(--bank-room) - var(--mouth)) / var(--depth));
  --card-text: clamp(var(--text-min), var(--slot) * 0.4, 1rem);
  --machine-text: 1rem;
  display: grid;
  grid-template: 5.75rem auto / minmax(0, 1fr) minmax(11rem, 1fr);
  gap: var(--space-4) 4%;
}

.stage :global(.entry) {
  width: 100%;
  height: 100%;
}

.stage :global(.passed::after) {
  position: absolute;
  inset: auto 2px 0 auto;
  font-weight: 700;
  color: var(--wrong);
  content: '≠';
}

.caller,
.table {
  position: relative;
}

/* The call is on the screen's first line, and the key or the result below it. */
.caller :global(.screen) {
  grid-template: 1.5rem 2.5rem / minmax(0, auto);
  align-items: center;
}

.place {
  width: clamp(2.75rem, 11cqw, 4.25rem);
  max-width: 100%;
  height: 2.25rem;
  max-height: 100%;
  margin-inline: auto;
}

.place.client {
  position: absolute;
  inset: 1.875rem 0 auto;
}

.place :global(.input) {
  z-index: 0;
  background: none;
}

.function {
  display: grid;
  grid-template: auto 1fr / auto 1fr auto;
  place-items: center;
  padding: var(--space-1) var(--space-2);
  border: var(--stroke) solid var(--ink);
}

.function p {
  font-size: clamp(1rem, 4cqw, 1.5rem);
  white-space: nowrap;
}

.function b,
.table {
  grid-column: 1 / -1;
}

mark {
  background: var(--c-current-wash);
  font-weight: 700;
  color: var(--ink);
}

/* The label is below the buckets, out of the key's way. */
.table :global(.medium) {
  display: flex;
  flex-direction: column-reverse;
  padding-bottom: 0;
}

.wire {
  position: absolute;
  inset: -2.1rem var(--space-2) auto;
  width: calc(100% - 2 * var(--space-2));
  height: calc(2.4rem + var(--mouth));
  fill: none;
  stroke: var(--c-current);
  stroke-width: 3px;
}

@container figure (width < 40rem) {
  .table {
    --card-text: var(--text-label);
  }

  /* Two rows of buckets take the place of one, without the wire and the values. */
  .large {
    --mouth: 1.25rem;
    --slot: max(1.125rem, ((var(--bank-room) - 1.875rem) / 2 - var(--mouth)) / var(--depth));
  }

  .large .table :global(:is(.wire, .entry > span)) {
    display: none;
  }
}
</style>

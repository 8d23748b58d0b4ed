<script lang="ts">
// The opening view of the hash table: one key, its hash, and the bucket that the hash selects.

import BucketBins from '../../../kit/draw/BucketBins.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import { actInPlace } from '../../../kit/play/act-in-place.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Icon from '../../../kit/ui/Icon.svelte';
import { bitsOf, bitText, hashCount } from '../../../kit/worlds/projections/hash.ts';
import { type hashTable, KEYS_MAX } from './scenario.ts';

let { player }: { player: PlayerOf<typeof hashTable> } = $props();

/** The keys that the reader can look up. The last one is never in the table. */
const LOOKUPS = ['ann', 'bob', 'cy', 'dee', 'eve', 'zoe'];
const NEW_KEYS = 'gus hal ida jon kim lou max ned pam ray sam tim uma val wes ann'.split(' ');
const BITS_SHOWN = 12;

let keys: HTMLElement | undefined = $state();
let tabStop = $state('eve');

const { table, gone, calls } = $derived(player.state);
const look = $derived(gone ? undefined : table.look);
const call = $derived(calls.at(-1));
const bits = $derived(bitsOf(table.buckets.length));
const hash = $derived(look && bitText(look.hash, BITS_SHOWN));
/** The next key to put. A put that is still playing counts, because a press waits for it. */
const newKey = $derived.by(() => {
  const coming = player.playing ? player.stateAt(player.length) : player.state;
  if (coming.gone) return NEW_KEYS[0];
  if (hashCount(coming.table) >= KEYS_MAX) return undefined;
  const present = coming.table.buckets.flat().map(({ key }) => key);
  return NEW_KEYS.find((key) => !present.includes(key));
});

function put(): void {
  if (newKey)
    actInPlace(player, { do: 'put', key: newKey, value: String(70 + NEW_KEYS.indexOf(newKey)) });
}
</script>

<div class="stage" data-large={table.buckets.length > 8 ? '' : undefined}>
  <div class="flow">
    <p><span class="name">request</span><b>{call?.call ?? 'none'}</b></p>
    <span class="arrow" aria-hidden="true">→</span>
    <p>
      <span class="name">hash of the key</span>
      <span class="hash">
        {#if hash}…{hash.slice(0, -bits)}<mark>{hash.slice(-bits)}</mark>{:else}?{/if}
      </span>
    </p>
    <span class="arrow" aria-hidden="true">→</span>
    <p><span class="name">result</span><b class="result">{call?.answer ?? '?'}</b></p>
  </div>
  <div class="link" aria-hidden="true">
    {#if look}
      <span
        style:--from="calc(50% + {(BITS_SHOWN + 1 - bits) / 2}ch)"
        style:--to="{((look.bucket + 0.5) / table.buckets.length) * 100}%"
      ></span>
    {/if}
  </div>
  <BucketBins table={gone ? { ...table, at: undefined } : table} depthMin={3} isBinary>
    {#snippet entry({ key, value }, isCurrent)}
      <span
        class="shape entry"
        data-concept={gone ? 'lost' : 'volatile'}
        data-current={isCurrent ? '' : undefined}
      >
        <b>{key}</b> <span>{value}</span>
      </span>
    {/snippet}
  </BucketBins>
  <p class="name count">
    {table.buckets.length} buckets. The last {bits} bits of the hash select one.
  </p>
  <div class="controls full-rows">
    <div class="keys" role="group" aria-label="Get a key" bind:this={keys}>
      <span class="name">Get</span>
      {#each LOOKUPS as key (key)}
        <button
          class="action"
          type="button"
          aria-label="Get {key}"
          tabindex={key === tabStop ? 0 : -1}
          onfocus={() => (tabStop = key)}
          onkeydown={(event) => rove(event, keys, 'row')}
          onclick={() => actInPlace(player, { do: 'get', key })}
        >
          {key}
        </button>
      {/each}
    </div>
    <button class="action" type="button" disabled={newKey === undefined} onclick={put}>
      Put a new key
    </button>
    <button
      class="action"
      type="button"
      data-kind="fault"
      onclick={() => actInPlace(player, { do: 'cut' })}
    >
      <Icon name="crash" size={18} />Reload the page
    </button>
  </div>
</div>

<style>
.stage {
  --slot: 2.75rem;
  --flow-text: 1.375rem;
}

p {
  margin: 0;
}

.name {
  font-family: var(--font-ui);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.flow {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto auto auto minmax(0, 1fr);
  gap: var(--space-4);
  align-items: end;
  font-family: var(--font-mono);
  font-size: var(--flow-text);
}

.flow p {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  text-align: center;
}

.flow b {
  overflow-wrap: anywhere;
}

.hash {
  width: 13ch;
  white-space: nowrap;
}

.arrow,
.hash {
  color: var(--ink-soft);
}

mark {
  background: var(--accent-wash);
  box-shadow: 0 2px 0 var(--c-current);
  font-weight: 700;
  color: var(--ink);
}

/* An elbow from the highlighted bits to their bucket. It has the font of the hash, for `ch`. */
.link {
  height: 2rem;
  font-family: var(--font-mono);
  font-size: var(--flow-text);
}

.link span {
  --wire: linear-gradient(var(--c-current) 0 0);
  position: relative;
  display: block;
  height: 100%;
  background:
    var(--wire) var(--from) 0 / 2px 50% no-repeat,
    var(--wire) var(--to) 100% / 2px 50% no-repeat;
}

.link span::after {
  position: absolute;
  inset-inline: calc(min(var(--from), var(--to)) - 1px)
    calc(100% - max(var(--from), var(--to)) - 1px);
  top: calc(50% - 1px);
  height: 2px;
  content: '';
  background: var(--wire);
}

.entry {
  display: flex;
  flex-wrap: wrap;
  gap: 0 1ch;
  place-content: center;
  overflow: hidden;
  border-radius: var(--radius);
  font-family: var(--font-mono);
  line-height: 1.15;
}

[data-large] .entry {
  flex-flow: column;
  align-items: center;
}

.count {
  margin-bottom: var(--space-3);
  text-align: center;
}

.controls,
.keys {
  display: flex;
  gap: var(--space-2);
  align-items: center;
}

.controls {
  flex-wrap: wrap;
}

.keys {
  flex: 1 0 auto;
  gap: var(--space-1);
}

.keys .name {
  margin-inline-end: var(--space-1);
  font-size: inherit;
  font-weight: 600;
  color: var(--ink);
}

.keys .action {
  font-family: var(--font-mono);
}

@container figure (width < 44rem) {
  .stage {
    --slot: 2.375rem;
    --flow-text: 0.875rem;
  }

  .flow {
    gap: var(--space-1);
    min-height: 3.75rem;
  }

  .entry {
    flex-flow: column;
    align-items: center;
    font-size: var(--text-label);
  }

  .stage[data-large] {
    --slot: 1.5rem;
  }

  [data-large] .link {
    height: var(--space-2);
    visibility: hidden;
  }

  [data-large] .entry span {
    display: none;
  }

  .keys {
    flex: 1 1 100%;
    gap: 2px;
  }

  .controls .keys .action {
    flex: 1 1 0;
    min-width: 0;
    padding: 0;
  }
}
</style>

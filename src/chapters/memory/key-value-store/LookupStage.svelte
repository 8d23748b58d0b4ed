<script lang="ts">
// The drawing of the hash table: a client's call, the hash of its key, and the bucket that the hash
// selects.
import BucketBins from '../../../kit/draw/BucketBins.svelte';
import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { plural } from '../../../kit/ui/format.ts';
import { bitsOf, bitText, hashCount } from '../../../kit/worlds/projections/hash.ts';
import type { HashFigureState } from './projection.ts';

let { state }: { state: HashFigureState } = $props();

const HASH_BITS = 32;

const { table, isLost, call, result } = $derived(state);
const lookup = $derived(isLost ? undefined : table.lookup);
const checked = $derived(call?.startsWith('get') ? state.checked : undefined);
const count = $derived(table.buckets.length);
const depth = $derived(Math.max(3, ...table.buckets.map(({ length }) => length)));
const bits = $derived(bitsOf(count));
const hash = $derived(lookup && bitText(lookup.hash, HASH_BITS));
</script>

<div class={['stage', { large: count > 8 }]} style:--depth={depth}>
  <div class="client">
    <Laptop
      name="Client"
      call={call ?? 'no call'}
      stage={result ?? '…'}
      tone={result && result !== 'undefined' ? 'success' : undefined}
    />
  </div>
  <Medium
    kind="memory"
    name="Hash table in memory"
    note={isLost
      ? 'erased by the restart'
      : `${plural(hashCount(table), 'entry', 'entries')} in ${count} buckets`}
  >
    <div class="ui-mono hash">
      <p class="ui-note">hash of {lookup ? lookup.key || '""' : 'the key'}</p>
      <p>
        {#if hash}{hash.slice(0, -bits)}<mark data-part="hash">
            {hash.slice(-bits)}
          </mark>{:else}?{/if}
      </p>
      {#if lookup}
        <span
          class="wire"
          style:--from="calc(50% + {(HASH_BITS - bits) / 2}ch)"
          style:--to="{((lookup.bucket + 0.5) / count) * 100}%"
        ></span>
      {/if}
    </div>
    <BucketBins table={isLost ? { ...table, at: undefined } : table} depthMin={depth} isBinary>
      {#snippet entry({ key, value }, isCurrent)}
        <span
          class={['ui-cell shape entry', { checked: checked?.includes(key) }]}
          data-part="key-{key}"
          data-action={JSON.stringify({ do: 'get', key })}
          data-concept={isLost ? 'lost' : 'volatile'}
          data-current={isCurrent ? '' : undefined}
        >
          <b>{key}</b> <span>{value}</span>
        </span>
      {/snippet}
    </BucketBins>
  </Medium>
</div>

<style>
.stage {
  --chain-room: min(var(--stage-room, 100rem) - 13.5rem, 8.5rem);
  --slot: max(1.3125rem, var(--chain-room) / var(--depth));
}

.client {
  --machine-text: 1rem;
  width: 15rem;
  height: 4.25rem;
  margin: 0 auto var(--space-2);
}

.hash {
  display: grid;
  grid-template-rows: auto auto 1.5rem;
  font-size: 1rem;
  text-align: center;
}

mark {
  background: var(--c-current-wash);
  font-weight: 700;
  color: var(--ink);
}

/* An elbow from the highlighted bits to their bucket. It has the font of the hash, for `ch`. */
.wire {
  --wire: linear-gradient(var(--c-current) 0 0);
  position: relative;
  background:
    var(--wire) var(--from) 0 / 2px 50% no-repeat,
    var(--wire) var(--to) 100% / 2px 50% no-repeat;
}

.wire::after {
  position: absolute;
  inset-inline: min(var(--from), var(--to)) calc(100% - max(var(--from), var(--to)));
  top: calc(50% - 1px);
  height: 2px;
  content: '';
  background: var(--wire);
}

.entry {
  position: relative;
  display: flex;
  flex-flow: row wrap;
  gap: 0 1.5ch;
  place-content: safe center;
  min-width: 0;
  min-height: 0;
  padding: 0;
  overflow: hidden;
  background-color: var(--surface);
  line-height: 1.1;
}

.checked::after {
  position: absolute;
  inset: 1px 1px auto auto;
  width: 8px;
  height: 8px;
  content: '';
  background: var(--c-current);
  border-radius: 50%;
}

@container figure (width < 40rem) {
  .hash {
    font-size: var(--text-label);
  }

  /* Two rows of buckets take the place of one, without the wire and the values. */
  .large {
    --slot: 1.3125rem;
  }

  .large .hash {
    grid-template-rows: auto auto;
  }

  .large :is(.wire, .entry span) {
    display: none;
  }
}
</style>

<script lang="ts">
// The two structures of the order figure. The keys of the requested range are filled, and every
// entry that a structure has to check gets a mark.
import type { Snippet } from 'svelte';
import BucketBins from '../../../kit/draw/BucketBins.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import { isInRange, type Side } from './keys.ts';
import LargeStrip from './LargeStrip.svelte';
import { checkedIn, type OrderState } from './projection.ts';

let { state }: { state: OrderState } = $props();

const { hash, sorted, costs, range, at, large } = $derived(state);
const result = $derived(costs.sorted.answer ?? []);
const isBack = $derived(sorted.indexOf(result[0] ?? '') > sorted.indexOf(result[1] ?? ''));
</script>

{#snippet name(side: Side, key: string, isCurrent: boolean)}
  {const isChecked = $derived(costs[side].checked.has(key))}
  {const isWanted = $derived(range ? isInRange(key, range) : costs[side].answer?.includes(key))}
  <span
    class={[
      'ui-cell shape name ui-break',
      { followed: side === 'sorted' && result.slice(0, -1).includes(key) },
    ]}
    data-part="key-{key}"
    data-action={JSON.stringify({ do: 'get', key })}
    data-wanted={isWanted ? '' : undefined}
    data-checked={isChecked ? '' : undefined}
    data-current={isCurrent ? '' : undefined}
  >
    {key}<span class="sr-only">{isWanted ? ', requested' : ''}{isChecked ? ', checked' : ''}</span>
  </span>
{/snippet}

{#snippet structure(side: Side, title: string, keys: Snippet)}
  <div class="structure">
    <Medium kind="memory" name={title} part={side}>
      <div class="keys">
        <div class={{ hidden: large }}>{@render keys()}</div>
        {#if large}<LargeStrip scan={large} {side} checked={checkedIn(state, side)} />{/if}
      </div>
    </Medium>
    <p class="ui-note checked" data-part="{side}-count">
      checked <b>{grouped(checkedIn(state, side))}</b> of {grouped(large?.size ?? sorted.length)}
    </p>
  </div>
{/snippet}

{#snippet buckets()}
  <BucketBins table={hash} depthMin={3} visited={costs.hash.buckets}>
    {#snippet entry({ key }, isCurrent)}{@render name('hash', key, isCurrent)}{/snippet}
  </BucketBins>
{/snippet}

{#snippet list()}
  <div class={['list', { back: isBack }]}>
    {#each sorted as key (key)}{@render name('sorted', key, at === key)}{/each}
  </div>
{/snippet}

<div class="ui-stack stage">
  {@render structure('hash', 'Hash table', buckets)}
  {@render structure('sorted', 'Sorted list', list)}
</div>

<style>
.stage {
  --slot: 2.5rem;
  --gap: var(--space-3);
}

.structure,
.keys,
.name {
  position: relative;
}

/* The small structure keeps its place under a large one, so the height does not change. */
.hidden {
  visibility: hidden;
}

.checked {
  position: absolute;
  inset: var(--space-1) var(--space-2) auto auto;
  padding-inline: var(--space-1);
}

.checked b {
  font-size: 1.125rem;
  line-height: 1;
  color: var(--c-current);
}

.name {
  --tone: var(--line-strong);
  min-width: 0;
  min-height: 0;
  padding: 0;
  white-space: normal;
}

.name[data-wanted] {
  background: var(--ink);
  font-weight: 700;
  color: var(--ground);
}

.checked::before,
.name[data-checked]::after {
  display: inline-block;
  width: 8px;
  height: 8px;
  content: '';
  background: var(--c-current);
  border-radius: 50%;
}

.checked::before {
  margin-inline-end: var(--space-1);
}

.name[data-checked]::after {
  position: absolute;
  inset: -4px -3px auto auto;
}

/* An arrow from a key of the result to the key that follows it. */
.followed::before {
  position: absolute;
  z-index: 1;
  inset: calc(50% - 7px) auto auto calc(100% - 2px);
  width: 10px;
  height: 14px;
  content: '';
  background: var(--c-current);
  clip-path: polygon(0 0, 100% 50%, 0 100%);
}

.back .followed::before {
  left: -8px;
  scale: -1 1;
}

.list {
  display: grid;
  grid-auto-rows: var(--slot);
  grid-template-columns: repeat(var(--columns, 12), minmax(0, 1fr));
  gap: var(--space-1);
  padding-block: var(--space-2) 0;
}

@container figure (width < 40rem) {
  .stage {
    --slot: 1.5rem;
    --columns: 8;
  }
}
</style>

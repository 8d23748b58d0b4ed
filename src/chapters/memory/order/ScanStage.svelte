<script lang="ts">
// The two structures of the order figure. The keys of the requested range stand out, and a probe
// visits and marks every entry that a structure has to check.
import type { Snippet } from 'svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Probe from '../../../kit/draw/Probe.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { grouped } from '../../../kit/text/format.ts';
import BucketBins from '../../../systems/store/draw/BucketBins.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { currentKey } from '../../../systems/store/projections/hash.ts';
import { isInRange, type Side } from './keys.ts';
import LargeStrip from './LargeStrip.svelte';
import { checkedIn } from './projection.ts';
import type { order } from './scenario.ts';

let { player }: { player: PlayerOf<typeof order> } = $props();

const state = $derived(player.state);
const before = $derived(player.leg?.before);
const { hash, sorted, costs, range, at, large } = $derived(state);
</script>

{#snippet name(side: Side, key: string, isCurrent: boolean)}
  {const isChecked = $derived(costs[side].checked.has(key))}
  {const isWanted = $derived(range ? isInRange(key, range) : costs[side].answer?.includes(key))}
  {const wasCurrent = $derived(
    before && key === (side === 'hash' ? currentKey(before.hash) : before.at),
  )}
  <span
    class="name"
    data-part={wasCurrent ? `${side}-previous` : `key-${key}`}
    data-action={JSON.stringify({ do: 'get', key })}
    data-wanted={isWanted ? '' : undefined}
    data-checked={isChecked ? '' : undefined}
  >
    <Card entry={{ key }} />
    <span class="sr-only">{isWanted ? ', requested' : ''}{isChecked ? ', checked' : ''}</span>
    {#if isCurrent}<Probe from="{side}-previous" progress={player.leg?.progress} />{/if}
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
  <div class="list">
    {#each sorted as key (key)}{@render name('sorted', key, at === key)}{/each}
  </div>
{/snippet}

<div class="ui-stack stage">
  {@render structure('hash', 'Hash table', buckets)}
  {@render structure('sorted', 'Sorted list', list)}
</div>

<style>
.stage {
  --slot: 2.75rem;
  --card-text: 0.9375rem;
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

.name :global(.entry) {
  width: 100%;
  height: 100%;
}

.name[data-wanted] :global(.entry) {
  border: 2.5px solid var(--ink);
}

.name:not([data-wanted]) :global(.entry) {
  background: color-mix(in oklab, var(--fill) 25%, var(--surface));
  color: var(--ink-soft);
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
  z-index: 2;
  inset: -4px -3px auto auto;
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
    --slot: 1.625rem;
    --card-text: var(--text-label);
    --columns: 8;
  }
}
</style>

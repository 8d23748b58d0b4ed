<script lang="ts">
// The opening view of the order figure. The keys of the requested range are highlighted in both
// structures, and every entry that a structure has to check gets a mark.

import BucketBins from '../../../kit/draw/BucketBins.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type order, RANGE } from './scenario.ts';
import { isInRange, type OrderAction, type Side } from './world.ts';

let { player }: { player: PlayerOf<typeof order> } = $props();

const REQUESTS: readonly (readonly [label: string, action: OrderAction])[] = [
  [`Scan ${RANGE.from} to ${RANGE.to}`, { do: 'scan', ...RANGE }],
  ['Scan a to c', { do: 'scan', from: 'a', to: 'c' }],
  ['Get gus', { do: 'get', key: 'gus' }],
];

const { hash, sorted, efforts, range, at } = $derived(player.state);
</script>

{#snippet name(side: Side, key: string, isCurrent: boolean)}
  {@const tone = efforts[side].tones.get(key)}
  {@const isWanted = range ? isInRange(key, range) : tone === 'taken'}
  <span
    class="shape name"
    data-wanted={isWanted ? '' : undefined}
    data-checked={tone ? '' : undefined}
    data-current={isCurrent ? '' : undefined}
  >
    {key}<span class="sr-only">{isWanted ? ', requested' : ''}{tone ? ', checked' : ''}</span>
  </span>
{/snippet}

{#snippet heading(side: Side, title: string, note: string)}
  <p class="heading">
    <span><b>{title}</b> <span class="note">{range ? note : ''}</span></span>
    <span class="checked">checked <b>{efforts[side].tones.size}</b> of {sorted.length}</span>
  </p>
{/snippet}

<div class="stage">
  {@render heading('hash', 'Hash table', 'the range is scattered')}
  <BucketBins table={hash} depthMin={3} visited={efforts.hash.buckets}>
    {#snippet entry({ key }, isCurrent)}{@render name('hash', key, isCurrent)}{/snippet}
  </BucketBins>
  {@render heading('sorted', 'Sorted list', 'the range is contiguous')}
  <div class="list" style:--count={Math.max(sorted.length, 12)}>
    {#each sorted as key (key)}{@render name('sorted', key, at === key)}{/each}
  </div>
  <div class="requests full-rows">
    {#each REQUESTS as [label, action] (label)}
      <button class="action" type="button" onclick={() => player.act(action)}>{label}</button>
    {/each}
  </div>
</div>

<style>
.stage {
  --slot: 2.25rem;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
}

.heading {
  display: flex;
  gap: var(--space-2);
  align-items: baseline;
  justify-content: space-between;
  margin: 0;
}

.heading:not(:first-child) {
  margin-top: var(--space-3);
}

.note,
.checked {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.checked {
  white-space: nowrap;
}

.checked b {
  font-family: var(--font-mono);
  font-size: 1.25rem;
  line-height: 1;
  color: var(--c-current);
}

.name {
  --tone: var(--line-strong);
  position: relative;
  display: grid;
  place-items: center;
  min-width: 0;
  border-radius: var(--radius);
  font-family: var(--font-mono);
  line-height: 1;
  overflow-wrap: anywhere;
}

.name[data-wanted] {
  --tone: var(--ink);
  background: var(--ink);
  font-weight: 700;
  color: var(--ground);
}

/* The dot has the color of the "checked" count. */
.name[data-checked]::after {
  position: absolute;
  top: -4px;
  right: -3px;
  width: 8px;
  height: 8px;
  content: '';
  background: var(--c-current);
  border: 1px solid var(--surface);
  border-radius: 50%;
}

.list {
  display: grid;
  grid-template-columns: repeat(var(--count), minmax(0, 1fr));
  grid-auto-rows: 2.25rem;
  gap: var(--space-1);
  min-height: 2.25rem;
}

.requests {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-top: var(--space-3);
}

@container figure (width < 44rem) {
  .stage {
    --slot: 1.625rem;
  }

  .name {
    font-size: var(--text-label);
  }

  .list {
    grid-template-columns: repeat(8, minmax(0, 1fr));
    grid-auto-rows: 1.75rem;
  }
}
</style>

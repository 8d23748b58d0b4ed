<script lang="ts">
// One cache as a row of slots. A block enters on the right, and drops out when it is evicted.
import Medium from '../../../kit/draw/Medium.svelte';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import type { CacheState } from '../../../systems/store/projections/cache.ts';

interface Props {
  name: string;
  part: string;
  slots: number;
  /** The cached blocks from left to right, now and in the previously displayed state. */
  blocks: readonly string[];
  before: readonly string[];
  hot: ReadonlySet<string>;
  /** For each of the latest gets, whether it was a hit in this cache. */
  hits: readonly boolean[];
  /** The blocks that the scan has evicted, if the latest read is a scan. */
  evicted: readonly string[] | undefined;
  /** The queues, if the cache is the engine's. */
  queues?: CacheState;
  attributesOf: (block: string, place: string) => object;
}
let { name, part, slots, blocks, before, hot, hits, evicted, queues, attributesOf }: Props =
  $props();

/** With more slots than this, a block is too narrow for its label. */
const LABELED_MAX = 9;
/** The width of the gap between the queues, in slots. */
const GAP = 0.5;

/** Sorted by ID, because moving an element in the document would cancel its transition. */
const drawn = $derived([...new Set([...blocks, ...before])].sort());
const main = $derived(queues?.main.length);
const queued = $derived(queues?.main.concat(queues.small));
const kept = $derived(blocks.filter((block) => hot.has(block)).length);
const lost = $derived([...new Set(evicted)]);
const lostHot = $derived(lost.filter((block) => hot.has(block)).length);

/** Returns the position of a slot, as a percentage of its width. */
const leftOf = (slot: number) => `${(slot >= (main ?? slots) ? slot + GAP : slot) * 100}%`;

function transformOf(block: string): string {
  const slot = blocks.indexOf(block);
  return slot < 0
    ? `translate(${leftOf(before.indexOf(block))}, 70%)`
    : `translate(${leftOf(slot)})`;
}
</script>

<div role="group" aria-label={name} style:--slots={slots + GAP}>
  <Medium
    kind="memory"
    {name}
    {part}
    note={hot.size > 0 ? `${kept} of ${hot.size} hot blocks` : undefined}
  >
    <div class="slots" role="img" aria-label="{kept} hot and {blocks.length - kept} cold blocks">
      {#each { length: slots }, slot (slot)}
        <span class="block" style:translate={leftOf(slot)}><i></i></span>
      {/each}
      {#each drawn as block (block)}
        {const counter = $derived(queued?.find(({ key }) => key === block)?.hits)}
        <span
          class="block"
          data-moves
          style:transform={transformOf(block)}
          style:opacity={blocks.includes(block) ? 1 : 0}
          inert={!blocks.includes(block)}
        >
          <span {...attributesOf(block, part)}>
            {#if slots <= LABELED_MAX}
              {hot.has(block) ? 'hot' : 'cold'}
              {#if counter !== undefined}<br />{plural(counter, 'hit')}{/if}
            {/if}
          </span>
        </span>
      {/each}
    </div>
    {#if main === undefined}
      <p
        class="ui-spread ui-note"
        style:width={cssPercent(blocks.length, slots + GAP)}
        style:min-width="fit-content"
      >
        <span>least recent</span><span>most recent</span>
      </p>
    {:else}
      <p class="queues ui-note">
        {#if main > 0}<span data-part="main" style:flex-grow={main}>main queue</span>{/if}
        {#if main < slots}<span data-part="small" style:flex-grow={slots - main}>
            small queue{2 * main <= slots ? ', oldest first' : ''}
          </span>{/if}
      </p>
    {/if}
    <p class="ui-row ui-note" data-part="gets" style:margin-top="var(--space-1)">
      {#if evicted}
        Evicted by the scan: {lost.length - lostHot} cold,
        <b class={lostHot > 0 ? 'ui-bad' : 'ui-good'}>{lostHot} hot</b>
      {:else}
        Latest gets:
        {#each hits as isHit, index (index)}
          <b class={isHit ? 'ui-good' : 'ui-bad'}>{isHit ? 'hit' : 'miss'}</b>
        {:else}none{/each}
      {/if}
    </p>
  </Medium>
</div>

<style>
.slots {
  position: relative;
  height: clamp(2.25rem, (var(--stage-room, 100rem) - 15.25rem) / 2, 3.25rem);
  font-size: var(--text-min);
  line-height: 1.1;
  text-align: center;
}

.slots i {
  margin: 2px;
  border: 1px dotted var(--line-strong);
  border-radius: var(--radius);
}

.block {
  position: absolute;
  inset: 0 auto 0 0;
  display: grid;
  width: calc(100% / var(--slots));
}

.block span {
  display: grid;
  place-items: center;
  min-width: 0;
  margin: 2px;
  border-radius: var(--radius);
}

.queues {
  display: flex;
  gap: calc(50% / var(--slots));
}

.queues span {
  flex: 1 1 0;
  box-shadow: inset 0 2px var(--line-strong);
  text-align: center;
  white-space: nowrap;
}
</style>

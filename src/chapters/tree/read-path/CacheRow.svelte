<script lang="ts">
// One cache as a row of slots. A block enters on the right, and drops out when it is evicted.
interface Props {
  name: string;
  slots: number;
  /** The cached blocks from left to right, now and in the previously displayed state. */
  blocks: readonly string[];
  before: readonly string[];
  hot: ReadonlySet<string>;
  /** The block that the current event refers to. */
  current: string | undefined;
  /** For each of the latest gets, whether it was a hit in this cache. */
  hits: readonly boolean[];
  /** The number of leading blocks that are in the main queue, if the cache has one. */
  main?: number;
}
let { name, slots, blocks, before, hot, current, hits, main }: Props = $props();

/** With more slots than this, a block is too narrow for its label. */
const LABELED_MAX = 12;

/** Sorted by ID, because moving an element in the document would cancel its transition. */
const drawn = $derived([...new Set([...blocks, ...before])].sort());
const kept = $derived(blocks.filter((block) => hot.has(block)).length);

function transformOf(block: string): string {
  const slot = blocks.indexOf(block);
  return slot < 0
    ? `translate(${before.indexOf(block) * 100}%, 70%)`
    : `translate(${slot * 100}%, 0)`;
}
</script>

<div class="cache" role="group" aria-label={name} style:--slots={slots}>
  <p class="head">
    <b>{name}</b>
    {#if hot.size > 0}<span class="kept" data-lost={kept < hot.size ? '' : undefined}>
        {kept} of {hot.size} hot blocks
      </span>{/if}
  </p>
  <div class="slots" role="img" aria-label="{kept} hot and {blocks.length - kept} cold blocks">
    {#each { length: slots }, slot (slot)}<span class="slot"></span>{/each}
    {#each drawn as block (block)}
      <span
        class="block"
        data-moves
        style:transform={transformOf(block)}
        style:opacity={blocks.includes(block) ? 1 : 0}
      >
        <span
          data-hot={hot.has(block) ? '' : undefined}
          data-current={block === current ? '' : undefined}
        >
          {#if slots <= LABELED_MAX}{hot.has(block) ? 'hot' : 'cold'}{/if}
        </span>
      </span>
    {/each}
  </div>
  <p class="queues">
    {#if main === undefined}<span class="order">
        <span>least recently used</span><span>most recently used</span>
      </span>
    {:else}
      {#if main > 0}<span class="queue" style:flex-grow={main}>main queue</span>{/if}
      {#if main < slots}<span class="queue" style:flex-grow={slots - main}>small queue</span>{/if}
    {/if}
  </p>
  <p class="gets">
    <span>Latest gets</span>
    {#each hits as isHit, index (index)}<b data-miss={isHit ? undefined : ''}>
        {isHit ? 'hit' : 'miss'}
      </b>{:else}<span>none yet</span>{/each}
  </p>
</div>

<style>
p {
  display: flex;
  margin: 0;
}

.head {
  gap: var(--space-2);
  justify-content: space-between;
  white-space: nowrap;
}

.kept {
  font-weight: 600;
  color: var(--right);
}

.kept[data-lost] {
  color: var(--wrong);
}

.slots {
  position: relative;
  display: flex;
  height: 4rem;
  margin-inline: -2px;
}

.slot {
  flex: 1;
  margin: 3px;
  border: 1px dashed var(--line-strong);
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
  background: var(--band);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  color: var(--ink-soft);
  animation: admit var(--motion-step) var(--motion-ease);
}

:global([data-scrubbing]) .block span {
  animation: none;
}

@keyframes admit {
  from {
    transform: translateY(-70%);
  }
}

.block span[data-hot] {
  background: var(--c-volatile);
  border-color: var(--c-volatile);
  font-weight: 700;
  color: var(--on-solid);
}

.block span[data-current] {
  outline: 2.5px solid var(--c-current);
}

.queues,
.gets {
  gap: var(--space-1);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.queues > span {
  flex: 1 1 0;
  margin-top: 2px;
  border-top: 2px solid transparent;
  white-space: nowrap;
}

.order {
  display: flex;
  justify-content: space-between;
}

.queues .queue {
  border-color: var(--line-strong);
  text-align: center;
}

.gets {
  margin-top: var(--space-1);
}

.gets span {
  margin-inline-end: var(--space-1);
}

.gets b {
  width: 2.5rem;
  line-height: 1.4;
  box-shadow: inset 0 0 0 1px var(--right);
  border-radius: 1em;
  text-align: center;
  color: var(--right);
}

.gets b[data-miss] {
  background: var(--wrong);
  box-shadow: none;
  color: var(--on-solid);
}

@container figure (width < 40rem) {
  .slots {
    height: 2.875rem;
    font-size: var(--text-label);
  }
}
</style>

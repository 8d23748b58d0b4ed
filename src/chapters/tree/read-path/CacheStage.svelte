<script lang="ts">
// The detailed view of the block cache: its three queues, above an LRU list for comparison.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import type { CachedBlock } from '../../../kit/worlds/projections/cache.ts';
import type { readPath } from './scenario.ts';
import { CACHED_BLOCK_BYTES } from './world.ts';

interface Props {
  player: PlayerOf<typeof readPath>;
  /** Shows the scenario's action buttons below the queues. */
  hasActions?: boolean;
}
let { player, hasActions = true }: Props = $props();

const HITS_MAX = 3;
const now = $derived(player.state);
const event = $derived(player.entry?.event);
const current = $derived(
  event && 'block' in event && event.type.startsWith('cache.')
    ? `${event.table}:${event.block}`
    : undefined,
);
/** The hot blocks, meaning those admitted before the first scan. Empty if there is no scan. */
const hot = $derived.by(() => {
  const end = player.entries.findIndex(({ event: one }) => one.type === 'client.scan');
  const before = player.entries.slice(0, Math.max(end, 0)).map(({ event: one }) => one);
  return new Set(
    before.map((one) => (one.type === 'cache.admit' ? `${one.table}:${one.block}` : '')),
  );
});
const queues = $derived([
  { id: 'small', name: 'small queue', note: 'new blocks', blocks: now.cache.small },
  { id: 'main', name: 'main queue', note: 'reused blocks', blocks: now.cache.main },
  { id: 'ghost', name: 'ghost queue', note: 'IDs only', blocks: now.cache.ghost },
]);
const capacity = $derived(now.setup.cacheBlocks * CACHED_BLOCK_BYTES);
const used = $derived(
  [...now.cache.small, ...now.cache.main].reduce((sum, { bytes }) => sum + bytes, 0),
);
const kept = (keys: readonly string[]) => keys.filter((key) => hot.has(key)).length;
const keptHere = $derived(kept([...now.cache.small, ...now.cache.main].map(({ key }) => key)));
const keptByLru = $derived(kept(now.lru.blocks.map(({ key }) => key)));
const title = ({ table, block, hits }: CachedBlock) =>
  `block ${block} of table ${table}, ${hits} hits`;
</script>

<div class="queues">
  {#each queues as queue (queue.id)}
    <div class="queue">
      <p class="name">{queue.name}<span>{queue.note}</span></p>
      <ol
        data-ghost={queue.id === 'ghost' ? '' : undefined}
        aria-label="{queue.name}, oldest first"
      >
        {#each queue.blocks as one (one.key)}
          <li
            class="chip"
            data-moves
            data-hot={hot.has(one.key) ? '' : undefined}
            data-current={one.key === current ? '' : undefined}
            title={title(one)}
          >
            {one.key}{#if queue.id !== 'ghost'}<span class="hits" aria-label="{one.hits} hits">
                {'●'.repeat(one.hits)}{'○'.repeat(HITS_MAX - one.hits)}
              </span>{/if}
          </li>
        {:else}
          <li class="none">empty</li>
        {/each}
      </ol>
    </div>
  {/each}
  <div class="queue lru">
    <p class="name">LRU cache<span>for comparison</span></p>
    <ol aria-label="LRU cache, least recently used first">
      {#each now.lru.blocks as { key } (key)}
        <li
          class="chip"
          data-hot={hot.has(key) ? '' : undefined}
          data-current={key === current ? '' : undefined}
        >
          {key}
        </li>
      {:else}
        <li class="none">empty</li>
      {/each}
    </ol>
  </div>
</div>
<p class="note">
  Eviction starts on the left. <code>8:2</code> is block 2 of table 8. A thick border marks a block that
  was read before the scan, and dots count its hits, up to three.
</p>
<dl class="sums">
  <div>
    <dt>in the cache</dt>
    <dd>{used} of {capacity} B</dd>
  </div>
  <div>
    <dt>hits</dt>
    <dd>{now.cache.hits}</dd>
  </div>
  <div>
    <dt>LRU hits</dt>
    <dd>{now.lru.hits}</dd>
  </div>
  {#if hot.size > 0}<div>
      <dt>kept from before the scan</dt>
      <dd>{keptHere}, LRU {keptByLru}</dd>
    </div>{/if}
</dl>
{#if hasActions}<Actions {player} />{/if}

<style>
.queues {
  display: grid;
  gap: var(--space-3);
}

.queue {
  display: grid;
  grid-template-columns: 8.5rem minmax(0, 1fr);
  gap: var(--space-3);
  align-items: start;
}

.lru {
  padding-top: var(--space-3);
  border-top: 1px dashed var(--line-strong);
}

.name {
  margin: 0;
  font-size: var(--text-label);
  font-weight: 600;
}

.name span {
  display: block;
  font-weight: 400;
  color: var(--ink-soft);
}

ol {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  align-content: start;
  min-height: 2.9rem;
  margin: 0;
  padding: 0;
  list-style: none;
}

.chip {
  display: grid;
  justify-items: center;
  min-width: 3.1rem;
  margin: 0;
  padding: 0 var(--space-1);
  background: var(--c-volatile-wash);
  border: 1px solid var(--c-volatile);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  line-height: 1.5;
}

.chip[data-hot] {
  border-width: 3px;
  font-weight: 700;
}

ol[data-ghost] .chip {
  background: none;
  border-style: dotted;
  color: var(--ink-soft);
}

.chip[data-current] {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.hits {
  font-size: var(--text-min);
  line-height: 1.1;
  color: var(--c-volatile);
}

.none {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.note {
  margin: var(--space-3) 0 0;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

@container figure (width < 40rem) {
  .queue {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }

  .name span {
    display: inline;
    margin-inline-start: var(--space-2);
  }

  ol {
    min-height: 4.75rem;
  }

  ol[data-ghost],
  .lru ol {
    min-height: 3.5rem;
  }
}
</style>

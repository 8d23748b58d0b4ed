<script lang="ts">
// The opening stage of the table lookup figure. The filter and the index are in memory on the left,
// and the data blocks are on disk on the right. Only a block that the lookup reads is colored.
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { candidateBlocks } from './projection.ts';
import { FIRST_KEY, MISSING_KEY, type tableLookup } from './scenario.ts';
import { STOCK_SHAPE as shape } from './world.ts';

let { player }: { player: PlayerOf<typeof tableLookup> } = $props();

let file: HTMLElement | undefined = $state();
/** The key that is the tab stop. */
let stop = $state(FIRST_KEY);

const now = $derived(player.state);
const filter = $derived(now.seen.find(({ id }) => id === 'filter')?.order);
const candidates = $derived(candidateBlocks(now));
/** The index entry that the search is examining, or the one that it has chosen. */
const pointer = $derived.by(() => {
  if (candidates.length === 1) return candidates[0];
  const probe = now.seen.findLast(({ id }) => id.startsWith('separator:'));
  return probe && Number(probe.id.split(':')[1]);
});
const result = $derived(now.answer && (now.answer.value ?? 'not found'));

const lookUp = (key: string) => player.act({ do: 'get', key });
</script>

<div class="top">
  <p class="request" translate="no">
    {#if now.key === undefined}Opening the table{:else}
      get <span class="field" data-field="key">{now.key}</span>
      {#if result}<span class="result">→ <b>{result}</b></span>{/if}
    {/if}
  </p>
  <button class="action" type="button" disabled={!now.isOpen} onclick={() => lookUp(MISSING_KEY)}>
    Get a missing key
  </button>
</div>

<div class="parts">
  <div class="memory shape" data-concept={now.isOpen ? 'volatile' : undefined}>
    <p class="filter">
      <b>In memory</b>
      <span data-current={now.current === 'filter' || filter === 'after' ? '' : undefined}>
        filter{#if filter}: <b>{filter === 'after' ? 'no' : 'maybe'}</b>{/if}
      </span>
      <span>index:</span>
    </p>
    <div class="index">
      {#each shape.blocks as block, at (block.id)}
        <p data-out={candidates.includes(at) ? undefined : ''}>
          {#if now.isOpen}<span>from</span><b translate="no">
              {block.separator || 'the start'}
            </b>{/if}
        </p>
      {/each}
      <span
        class="pointer"
        data-moves
        style:opacity={pointer === undefined ? 0 : 1}
        style:transform="translateY({(pointer ?? 0) * 100}%)"
      ></span>
    </div>
  </div>
  <div class="disk">
    <p class="heading">
      <b>On disk: a table of {shape.blocks.length} sorted blocks</b><span>
        Select a key to look it up.
      </span>
    </p>
    <div class="blocks" role="group" aria-label="Keys in the table" bind:this={file}>
      {#each shape.blocks as block, at (block.id)}
        <div class="block" data-read={now.block === at ? '' : undefined}>
          <span class="number" aria-hidden="true">{at}</span>
          {#each block.entries as { id, key } (id)}
            {@const [kind, name] = key.split(':')}
            <button
              type="button"
              translate="no"
              aria-label="Get {key}"
              aria-current={now.current === id ? 'step' : undefined}
              data-sought={now.key === key ? '' : undefined}
              disabled={!now.isOpen}
              tabindex={key === stop ? 0 : -1}
              onfocus={() => (stop = key)}
              onkeydown={(event) => rove(event, file, 'row')}
              onclick={() => lookUp(key)}
            >
              <span>{kind}:</span><span>{name}</span>
            </button>
          {/each}
        </div>
      {/each}
    </div>
  </div>
</div>

<p class="cost">
  File
  <span class="meter" aria-hidden="true">
    {#each shape.regions as { id, span } (id)}
      <span style:flex-grow={span.size} data-read={id === `block:${now.block}` ? '' : undefined}
      ></span>
    {/each}
  </span>
  <span><b>{now.readBytes}</b> of {shape.bytes.length} bytes read</span>
</p>

<style>
p {
  margin: 0;
}

.top {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  justify-content: space-between;
  min-height: 2.875rem;
}

.top .action {
  padding-inline: var(--space-3);
  line-height: 1.1;
}

.result {
  white-space: nowrap;
}

.parts {
  --row: 3.75rem;
  --head: 4rem;
  --gap: 2.5rem;
  --key-gap: 4px;
  display: grid;
  grid-template-columns: 9rem minmax(0, 1fr);
  gap: var(--gap);
  margin-block: var(--space-2);
  font-size: var(--text-ui);
  line-height: 1.2;
}

.memory,
.disk {
  display: grid;
  grid-template-rows: var(--head) auto;
  grid-template-columns: minmax(0, 1fr);
  text-align: center;
}

.disk {
  padding-block: var(--stroke);
  text-align: start;
}

.filter,
.heading,
.index p {
  display: grid;
  align-content: center;
}

.filter span[data-current] {
  background: var(--c-current);
  color: var(--on-solid);
}

.heading span,
.index p span {
  color: var(--ink-soft);
}

.index {
  position: relative;
}

.index p {
  box-sizing: border-box;
  height: var(--row);
  border-top: 1px solid var(--line-strong);
}

.index p[data-out] b {
  font-weight: 400;
  color: var(--ink-soft);
}

.pointer {
  position: absolute;
  inset: 0 0 auto;
  box-sizing: border-box;
  height: var(--row);
  border: 2.5px solid var(--c-current);
}

/* The arrow from the index entry to its block. */
.pointer::after {
  position: absolute;
  top: calc(50% - 8px);
  left: 100%;
  width: calc(var(--gap) + 3px);
  height: 16px;
  content: '';
  background: var(--c-current);
  clip-path: polygon(
    0 40%,
    calc(100% - 9px) 40%,
    calc(100% - 9px) 0,
    100% 50%,
    calc(100% - 9px) 100%,
    calc(100% - 9px) 60%,
    0 60%
  );
}

.block {
  display: flex;
  box-sizing: border-box;
  height: calc(var(--row) - 4px);
  margin-block: 2px 4px;
  background: var(--band);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
}

.block:last-child {
  margin-bottom: 0;
}

.block[data-read] {
  background: var(--c-durable);
  border-color: var(--c-durable);
  color: var(--on-solid);
}

.number {
  flex: none;
  align-self: center;
  width: 4.5rem;
  text-align: center;
  font-weight: 600;
}

.number::before {
  content: 'block ';
}

.block button {
  display: grid;
  flex: 1 1 0;
  align-content: center;
  margin: var(--key-gap);
  margin-inline-start: 0;
  padding: 0;
  background: var(--surface);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  color: var(--ink);
  cursor: pointer;
}

.block button[data-sought] {
  font-weight: 700;
  text-decoration: underline;
}

.block button:hover {
  background: var(--accent-wash);
}

.block[data-read] button:not([aria-current]) {
  background: none;
  border-color: var(--on-solid);
  color: inherit;
}

.block button[aria-current] {
  background: var(--accent-wash);
  box-shadow: inset 0 0 0 2.5px var(--c-current);
  color: var(--ink);
}

.cost {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  white-space: nowrap;
}

.cost > :last-child {
  min-width: 8.5em;
  text-align: end;
}

.meter {
  display: flex;
  flex: 1;
  height: 0.875rem;
}

.meter span {
  background: var(--band);
  border: 1px solid var(--line-strong);
}

.meter [data-read] {
  background: var(--c-durable);
}

@container figure (width < 40rem) {
  .parts {
    --row: 3.125rem;
    --head: 3.25rem;
    --gap: 0.625rem;
    --key-gap: 0.5px;
    grid-template-columns: 4.75rem minmax(0, 1fr);
    font-size: var(--text-min);
  }

  .number {
    width: 0.875rem;
  }

  .number::before {
    content: none;
  }
}

@container figure (width < 22rem) {
  .number {
    display: none;
  }
}
</style>

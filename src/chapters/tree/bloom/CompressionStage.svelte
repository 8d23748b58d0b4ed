<script lang="ts">
// The stage of the compression figure: the blocks of both tables, drawn to the same scale, with a
// band from each block to its compressed form.
import { rove } from '../../../kit/draw/roving.ts';
import { actionAt } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import {
  BLOCK_BYTES,
  type blocks,
  LOOKUP_KEYS,
  MISSING_KEY,
  type TableState,
  type TablesAction,
  VALUES,
  type ValueKind,
} from './tables.ts';

let { player }: { player: PlayerOf<typeof blocks> } = $props();

const LABELS: Record<ValueKind, string> = {
  orders: 'orders, as text',
  noise: 'random bytes',
  mixed: 'text and random',
};

/** A block smaller than 1/12 of the row has no room for its size label on a narrow screen. */
const SMALL_SHARE = 12;
/** A block smaller than 1/40 of the row has no room for its label on any screen. */
const TINY_SHARE = 40;

let keys: HTMLElement | undefined = $state();
/** The index of the key that is the tab stop. */
let stop = $state(0);

const now = $derived(player.state);
/** The final size of the larger table, so that the scale stays fixed as blocks are added. */
const scaleBytes = $derived(Math.max(...player.stateAt(player.length).tables.map(dataBytes), 1));
const write = $derived(player.run.history.actions.find((action) => action.do === 'write'));

function dataBytes({ blocks: all }: TableState): number {
  return all.reduce((sum, { size }) => sum + size, 0);
}

/** Reports whether a block was left uncompressed, by comparing it with the plain table's block. */
function isRaw(index: number): boolean {
  const [plain, packed] = now.tables;
  return packed?.blocks[index]?.size === plain?.blocks[index]?.size;
}

/** Returns the corners of the band from a block to its compressed form, in bytes and rows. */
function bandOf(index: number): string {
  const [[left, right] = [], [lowLeft, lowRight] = []] = now.tables.map(({ blocks: all }) => {
    const start = (all[index]?.offset ?? 0) - (all[0]?.offset ?? 0);
    return [start, start + (all[index]?.size ?? 0)];
  });
  return `${left},0 ${right},0 ${lowRight},1 ${lowLeft},1`;
}

/** Reruns the history with other tables, and stays on the current lookup. */
function rewrite(change: { values?: ValueKind; blockBytes?: number }): void {
  const { history } = player.run;
  const actions = history.actions.map((action): TablesAction =>
    action.do === 'write' ? { ...action, ...change } : action,
  );
  const current = actionAt(player.run, player.cursor);
  player.replace({ ...history, actions }, 'other tables');
  player.seek(player.run.spans[current]?.end ?? player.length);
}
</script>

{#snippet heading(table: TableState, row: number, name: string)}
  {@const read = table.blocks[now.read[row] ?? -1]}
  <p class="name">
    <span><b>{name}</b> {dataBytes(table).toLocaleString('en')} bytes</span>
    {#if read || now.verdict === 'no'}<b class="read">get reads {read?.size ?? 0} B</b>{/if}
  </p>
{/snippet}

{#snippet bar(table: TableState, row: number, name: string)}
  <ol aria-label="{name} blocks">
    {#each table.blocks as { offset, size, entries }, index (offset)}
      {@const isUnchanged = row > 0 && isRaw(index)}
      <li
        style:width="{(size / scaleBytes) * 100}%"
        data-read={now.read[row] === index ? '' : undefined}
        data-size={size * TINY_SHARE < scaleBytes
          ? 'tiny'
          : size * SMALL_SHARE < scaleBytes
            ? 'small'
            : undefined}
        data-raw={isUnchanged ? '' : undefined}
        title="block {index}: {entries} entries, {size} bytes"
      >
        <span>{isUnchanged ? 'no gain' : size}</span>
      </li>
    {/each}
  </ol>
{/snippet}

<div class="knobs">
  <label>
    <span>Values</span>
    <select
      class="control"
      value={write?.values ?? 'mixed'}
      onchange={({ currentTarget }) => rewrite({ values: currentTarget.value as ValueKind })}
    >
      {#each VALUES as values (values)}<option value={values}>{LABELS[values]}</option>{/each}
    </select>
  </label>
  <label>
    <span>Block size</span>
    <select
      class="control"
      value={write?.blockBytes ?? 1024}
      onchange={({ currentTarget }) => rewrite({ blockBytes: Number(currentTarget.value) })}
    >
      {#each BLOCK_BYTES as bytes (bytes)}<option value={bytes}>{bytes} bytes</option>{/each}
    </select>
  </label>
</div>

{#each now.tables as table, row (table.number)}
  <div class="table">
    {#if row === 0}
      {@render heading(table, row, 'Uncompressed')}
      {@render bar(table, row, 'Uncompressed')}
    {:else}
      <svg viewBox="0 0 {scaleBytes} 1" preserveAspectRatio="none" aria-hidden="true">
        {#each table.blocks as { offset }, index (offset)}
          <polygon points={bandOf(index)} data-read={now.read[row] === index ? '' : undefined} />
        {/each}
      </svg>
      {@render bar(table, row, 'Compressed')}
      {@render heading(table, row, 'Compressed')}
    {/if}
  </div>
{/each}

<div class="keys" role="group" aria-label="Keys" bind:this={keys}>
  {#each LOOKUP_KEYS as key, index (key)}
    <button
      class="action"
      type="button"
      tabindex={index === stop ? 0 : -1}
      onfocus={() => (stop = index)}
      onkeydown={(event) => rove(event, keys, 'row')}
      onclick={() => player.act({ do: 'get', key })}
    >
      Get <span>{key === MISSING_KEY ? 'missing key' : key}</span>
    </button>
  {/each}
</div>

<style>
.knobs {
  display: flex;
  gap: var(--space-6);
  margin-bottom: var(--space-3);
}

label {
  display: flex;
  align-items: center;
  gap: 0 var(--space-2);
  color: var(--ink-soft);
}

.name {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  justify-content: space-between;
  margin: var(--space-1) 0;
}

.read {
  color: var(--c-current);
}

ol {
  display: flex;
  height: 3.25rem;
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  flex: none;
  place-content: center;
  box-sizing: border-box;
  margin: 0;
  overflow: hidden;
  background: var(--f-value);
  border: 1px solid var(--line-strong);
  font-size: var(--text-label);
  line-height: 1.1;
  text-align: center;
  color: var(--f-value-ink);
}

li[data-raw] {
  background: var(--band);
  color: var(--ink-soft);
}

li[data-read] {
  background: var(--c-current);
  border-color: var(--c-current);
  font-weight: 700;
  color: var(--on-solid);
}

li[data-size='tiny'] span {
  visibility: hidden;
}

svg {
  width: 100%;
  height: 4.5rem;
}

polygon {
  fill: none;
  stroke: var(--line-strong);
  vector-effect: non-scaling-stroke;
}

polygon[data-read] {
  fill: var(--accent-wash);
  stroke: var(--c-current);
}

.keys {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-3);
}

.action {
  gap: 0 0.25em;
}

@container figure (width < 40rem) {
  .knobs {
    gap: var(--space-2);
  }

  label {
    flex: auto;
    flex-direction: column;
    align-items: stretch;
  }

  li[data-size='small'] span {
    visibility: hidden;
  }

  .keys {
    gap: var(--space-1);
  }

  .action {
    flex: 1;
    flex-direction: column;
    justify-content: center;
    padding: 0;
    font-size: var(--text-label);
    line-height: 1.2;
  }
}
</style>

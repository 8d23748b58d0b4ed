<script lang="ts">
// The stage of the compression figure: the blocks of both tables, drawn to the same scale.
import type { PlayerOf } from '../../../player/player.svelte.ts';
import {
  BLOCK_BYTES,
  type blocks,
  PLAIN,
  type TableState,
  type TablesAction,
  VALUES,
  type ValueKind,
} from './tables.ts';

let { player }: { player: PlayerOf<typeof blocks> } = $props();

const LABELS: Record<ValueKind, string> = {
  orders: 'orders, as text',
  noise: 'random bytes',
  mixed: 'mixed',
};

/** A block smaller than 1/12 of the row has no room for its size label on a narrow screen. */
const SMALL_SHARE = 12;

const now = $derived(player.state);
/** The final size of the larger table, so that the scale stays fixed as blocks are added. */
const scaleBytes = $derived(Math.max(...player.stateAt(player.length).tables.map(dataBytes), 1));
const write = $derived(player.run.history.actions.find((action) => action.do === 'write'));

function dataBytes({ blocks: all }: TableState): number {
  return all.reduce((sum, { size }) => sum + size, 0);
}

/** Reports whether a block was left uncompressed, by comparing it with the plain table's block. */
function isRaw(table: TableState, index: number): boolean {
  return table.number !== PLAIN && table.blocks[index]?.size === now.tables[0]?.blocks[index]?.size;
}

function rewrite(change: { values?: ValueKind; blockBytes?: number }): void {
  const { history } = player.run;
  const actions = history.actions.map(
    (action): TablesAction => (action.do === 'write' ? { ...action, ...change } : action),
  );
  player.replace({ ...history, actions }, 'other tables');
  player.seek(player.length);
}
</script>

<div class="knobs">
  <label>
    <span>Values</span>
    <select
      value={write?.do === 'write' ? write.values : 'mixed'}
      onchange={({ currentTarget }) => rewrite({ values: currentTarget.value as ValueKind })}
    >
      {#each VALUES as values (values)}<option value={values}>{LABELS[values]}</option>{/each}
    </select>
  </label>
  <label>
    <span>Blocks of</span>
    <select
      value={write?.do === 'write' ? write.blockBytes : 1024}
      onchange={({ currentTarget }) => rewrite({ blockBytes: Number(currentTarget.value) })}
    >
      {#each BLOCK_BYTES as bytes (bytes)}<option value={bytes}>{bytes} bytes</option>{/each}
    </select>
  </label>
</div>

{#each now.tables as table, row (table.number)}
  <div class="table">
    <p class="name">
      {table.number === PLAIN ? 'not compressed' : 'compressed with DEFLATE'}
      <span>{dataBytes(table)} bytes of blocks{table.fileBytes > 0 ? `, ${table.fileBytes} in the file` : ''}</span>
    </p>
    <ol style:width="{(dataBytes(table) / scaleBytes) * 100}%" aria-label="Blocks">
      {#each table.blocks as block, index (block.offset)}
        <li
          style:flex-grow={block.size}
          data-read={now.read[row] === index ? '' : undefined}
          data-small={block.size * SMALL_SHARE < scaleBytes ? '' : undefined}
          data-raw={isRaw(table, index) ? '' : undefined}
          title="block {index}: {block.entries} entries, {block.size} bytes"
        >
          <span>{isRaw(table, index) ? 'raw' : block.size}</span>
        </li>
      {/each}
    </ol>
    <p class="reads">
      {now.lookups} {now.lookups === 1 ? 'lookup has' : 'lookups have'} read {table.readBytes} bytes{now.read[row] !== undefined
        ? `; the last one read ${table.blocks[now.read[row] ?? 0]?.size}`
        : now.verdict === 'no'
          ? '; the last one read nothing'
          : ''}
    </p>
  </div>
{/each}

<style>
  .knobs {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-6);
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    color: var(--ink-soft);
  }

  select {
    min-height: var(--target);
    padding: 0 var(--space-2);
    background: var(--surface);
    border: var(--stroke) solid var(--line-strong);
    border-radius: var(--radius);
    color: var(--ink);
  }

  .table {
    margin-top: var(--space-4);
  }

  p {
    margin: 0;
  }

  .name {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    justify-content: space-between;
    font-weight: 600;
  }

  .name span,
  .reads {
    font-weight: 400;
    color: var(--ink-soft);
  }

  ol {
    display: flex;
    gap: 2px;
    min-height: 2.75rem;
    margin: var(--space-1) 0;
    padding: 0;
    list-style: none;
  }

  li {
    display: grid;
    flex: 1 1 0;
    place-items: center;
    min-width: 0;
    margin: 0;
    overflow: hidden;
    font-family: var(--font-mono);
    font-size: var(--text-min);
    background: var(--f-value);
    color: var(--f-value-ink);
    border: 1px solid var(--line-strong);
  }

  li[data-raw] {
    background: repeating-linear-gradient(-45deg, var(--line) 0 1px, var(--surface) 1px 6px);
    color: var(--ink);
  }

  li[data-raw] span {
    background: var(--surface);
  }

  li[data-read] {
    outline: 3px solid var(--c-current);
    outline-offset: -3px;
  }

  @container figure (width < 40rem) {
    li[data-small] span {
      visibility: hidden;
    }
  }
</style>

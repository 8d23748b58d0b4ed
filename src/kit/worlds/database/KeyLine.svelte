<script lang="ts">
// A range map: keys run from left to right, with a row per server and a bar per replica. A replica
// that is being copied is filled to show its progress. With `onpress`, every replica and every
// empty cell is a button.
import { rove } from '../../draw/roving.ts';
import {
  columnAt,
  columnsOf,
  type KeyRange,
  type KeyReplica,
  keysText,
  partOf,
} from './key-line.ts';

interface Props {
  ranges: readonly KeyRange[];
  servers: readonly { readonly node: number; readonly name: string; readonly isDown?: boolean }[];
  /** The keys that get a column. A range that contains none of them gets its own column. */
  keys: readonly string[];
  /** Returns the heading of a key's column. */
  nameOf?: (key: string) => string;
  label?: string;
  /** The selected replica, such as one that is about to be moved. */
  chosen?: { readonly start: string; readonly node: number } | undefined;
  onpress?: (range: KeyRange, node: number) => void;
  /** If set, the keys at which a range can be split become buttons. */
  oncut?: (key: string) => void;
}
let {
  ranges,
  servers,
  keys,
  nameOf = (key) => key,
  label = 'Key ranges and their replicas',
  chosen,
  onpress,
  oncut,
}: Props = $props();

let grid: HTMLElement;
let focused = $state('');

const columns = $derived(columnsOf(keys, ranges));
const cuts = $derived(new Set(ranges.map(({ start }) => columnAt(columns, start))));
const cells = $derived(
  servers.flatMap((server, row) =>
    ranges.map((range) => ({
      id: `${server.node} ${range.start}`,
      server,
      range,
      row,
      copy: range.copies.find(({ node }) => node === server.node),
    })),
  ),
);
/** The cell that is the tab stop. */
const stop = $derived((cells.find(({ id }) => id === focused) ?? cells[0])?.id);

const columnsOfRange = ({ start, end }: KeyRange) =>
  `${columnAt(columns, start) + 2} / ${columnAt(columns, end) + 2}`;
const stateOf = (copy: KeyReplica | undefined) =>
  copy === undefined ? 'none' : copy.serves ? 'serves' : 'joins';
const DESCRIPTIONS = {
  none: 'no replica',
  serves: 'has a replica',
  joins: 'is being copied',
} as const;
</script>

<div
  class="line"
  style:--columns={columns.length}
  style:--servers={servers.length}
  role="group"
  aria-label={label}
  bind:this={grid}
>
  {#each columns as key, index (key)}
    {#if oncut && index > 0 && !cuts.has(index)}
      <button
        class="key ui-mono"
        type="button"
        style:grid-column={index + 2}
        aria-label="Split the range before {nameOf(key)}"
        onclick={() => oncut(key)}
      >
        {nameOf(key)}
      </button>
    {:else}
      <span class="key ui-mono" style:grid-column={index + 2}>{nameOf(key)}</span>
    {/if}
  {/each}
  {#each ranges as { start } (start)}
    <span class="cut" style:grid-column={columnAt(columns, start) + 2} aria-hidden="true"></span>
  {/each}
  {#each servers as { node, name, isDown = false }, row (node)}
    <span class="server" style:grid-row={row + 2} data-down={isDown ? '' : undefined}>{name}</span>
  {/each}
  {#each cells as { id, server, range, copy, row } (id)}
    {@const part = copy ? partOf(columns, range, copy) : 0}
    {@const attributes = {
      'aria-label': `${server.name}, ${keysText(range)}: ${DESCRIPTIONS[stateOf(copy)]}`,
      'data-state': stateOf(copy),
      'data-down': server.isDown ? '' : undefined,
      'data-part': copy && `range-${range.start} replica-${server.node}-${range.start}`,
      style: `--part: ${part}; grid-row: ${row + 2}; grid-column: ${columnsOfRange(range)}`,
    }}
    {#if onpress}
      <button
        class="copy"
        type="button"
        {...attributes}
        aria-pressed={chosen?.start === range.start && chosen.node === server.node}
        tabindex={id === stop ? 0 : -1}
        onfocus={() => (focused = id)}
        onkeydown={(event) => rove(event, grid, 'row', '.copy')}
        onclick={() => onpress(range, server.node)}
      ></button>
    {:else if copy}
      <span class="copy" role="img" {...attributes}></span>
    {/if}
  {/each}
</div>

<style>
.line {
  display: grid;
  grid-template-rows: minmax(1.6rem, auto) repeat(var(--servers), 1.6rem);
  grid-template-columns: var(--names, max-content) repeat(var(--columns), minmax(0, 1fr));
  align-items: center;
  font-size: var(--text-label);
}

.line:has(button.copy) {
  grid-template-rows: minmax(var(--target), auto) repeat(var(--servers), var(--target));
}

.key {
  grid-row: 1;
  min-width: 0;
  padding: 0 0 var(--space-1);
  overflow: hidden;
  text-align: center;
  text-overflow: ellipsis;
  color: var(--ink-soft);
}

button.key {
  align-self: stretch;
  background: none;
  border: 0;
  border-block-end: 2px dotted var(--line-strong);
  cursor: pointer;
  color: var(--ink);
}

.server {
  grid-column: 1;
  padding-inline-end: var(--space-3);
  white-space: nowrap;
}

.server[data-down] {
  text-decoration: line-through;
  color: var(--ink-soft);
}

.cut {
  grid-row: 1 / -1;
  align-self: stretch;
  justify-self: start;
  border-inline-start: 2px solid var(--ink);
}

.copy {
  --tone: var(--s-replicated);
  z-index: 1;
  align-self: stretch;
  min-width: 0;
  margin: 3px 3px 3px 5px;
  padding: 0;
  background: none;
  border: 0;
}

.copy:is([data-state='serves'], [data-state='joins']) {
  background: linear-gradient(var(--tone), var(--tone)) 0 / calc(var(--part) * 100%) 100% no-repeat
    border-box;
  border: 2px solid var(--tone);
}

.copy[data-state='joins'] {
  border-style: dashed;
}

.copy[data-down] {
  --tone: var(--c-lost);
  opacity: 0.5;
}

button.copy {
  cursor: pointer;
}

button.copy[data-state='none']:hover {
  border: 2px dotted var(--line-strong);
}

.copy[aria-pressed='true'] {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}
</style>

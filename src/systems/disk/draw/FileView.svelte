<script lang="ts">
// The inspector's view of one file: an annotated window of bytes, with navigation. The reader can
// corrupt bytes in a copy to see which checksum detects the change.

import HexGrid from '../../../kit/draw/HexGrid.svelte';
import { leafAt, leavesOf } from '../../../kit/draw/hex-grid.ts';
import { describeBlockContents, type describeFile } from '../../../kit/engine.ts';
import { counted, plural } from '../../../kit/text/format.ts';
import { compressedBlock, partAt, WINDOW_BYTES, windowAt, windowFor } from './file-view.ts';

interface Props {
  name: string;
  original: Uint8Array;
  describe: typeof describeFile;
  /** Set for a file of the reader's own store, whose checksums are not verified. */
  isOwn?: boolean;
}
let { name, original, describe, isOwn = false }: Props = $props();

const NARROW_ROWS = 10;
const ROWS = 20;
const ROWS_MIN = 7;

// svelte-ignore state_referenced_locally (a file that is shown stays the same)
let bytes: Uint8Array = $state.raw(original);
let changed: readonly number[] = $state.raw([]);
let from = $state(0);
let selected = $state(0);
let widthPx = $state(1000);
/** The start offsets of parts seen so far, which avoid rescanning a long log from the beginning. */
const known = new Set<number>();

const near = $derived.by(() => {
  let best: number | undefined;
  for (const offset of known) if (offset <= from && offset > (best ?? 0)) best = offset;
  return changed.length > 0 ? undefined : best;
});
const view = $derived.by(() => {
  const made = windowAt(name, bytes, from, near, describe);
  for (const { offset } of made.parts) known.add(offset);
  return made;
});
const leaves = $derived(leavesOf(view.spans));
const at = $derived(Math.min(selected, Math.max(view.bytes.length - 1, 0)));
const field = $derived(leaves[leafAt(leaves, at)]);
const part = $derived(partAt(view.parts, from + at));
const packed = $derived(compressedBlock(part));
const inside = $derived(packed === undefined ? undefined : describeBlockContents(bytes, packed));
const last = $derived(windowFor(bytes.length, bytes.length));
const rowsMax = $derived(
  Math.min(widthPx < 640 ? NARROW_ROWS : ROWS, Math.max(ROWS_MIN, Math.ceil(bytes.length / 16))),
);
const place = (offset: number) => `0x${offset.toString(16).padStart(6, '0')}`;

function go(offset: number): void {
  const to = windowFor(offset, bytes.length);
  selected = Math.max(0, Math.min(offset, bytes.length - 1) - to);
  from = to;
}

function write(offset: number, value: number): void {
  const copy = bytes === original ? original.slice() : bytes.slice();
  const whole = from + offset;
  copy[whole] = value;
  const others = changed.filter((each) => each !== whole);
  changed = value === original[whole] ? others : [...others, whole];
  bytes = copy;
}

function undoChanges(): void {
  bytes = original;
  changed = [];
}
</script>

{#snippet button(label: string, disabled: boolean, onclick: () => void)}
  <button class="action" type="button" {disabled} {onclick}>{label}</button>
{/snippet}

<div class="ui-stack" bind:clientWidth={widthPx}>
  <p class="what">
    <b class="ui-mono" translate="no">{name}</b>
    {isOwn ? 'a file from your store' : view.file.name}, {counted(bytes.length, 'byte')}
  </p>
  <div class="ui-row" role="group" aria-label="Navigation">
    {#if last > 0}
      {@render button('Back', from === 0, () => go(from - WINDOW_BYTES))}
      <input
        type="range"
        min="0"
        max={last}
        step="16"
        value={from}
        aria-label="Offset"
        aria-valuetext="byte {from} of {bytes.length}"
        oninput={(event) => go(Number(event.currentTarget.value))}
      />
      {@render button('Forward', from >= last, () => go(from + WINDOW_BYTES))}
    {/if}
    <label>
      go to
      <select
        class="control"
        value=""
        onchange={(event) => {
          go(Number(event.currentTarget.value));
          event.currentTarget.value = '';
        }}
      >
        <option value="" disabled>choose a part</option>
        <option value="0">the beginning</option>
        {#each view.parts as { name: what, offset } (offset)}
          <option value={offset}>{what} at {offset}</option>
        {/each}
        <option value={Math.max(0, bytes.length - 64)}>the end</option>
      </select>
    </label>
    {@render button(
      'Next part',
      !part || part.offset + part.size >= bytes.length,
      () => part && go(part.offset + part.size),
    )}
  </div>
  <HexGrid
    bytes={view.bytes}
    spans={view.spans}
    base={from}
    label={name}
    {rowsMax}
    conceptAt={(offset) => (changed.includes(from + offset) ? 'corrupt' : undefined)}
    onwrite={write}
    bind:selected
  />
  <p class="doc ui-note" role="note">
    {#if field}<b>{field.path}</b>: {field.span.doc}.{/if}
    {#if part}In <b>{part.name}</b>, {part.size} bytes at {place(part.offset)}: {part.doc}.{/if}
  </p>
  <div class="damage" role="status">
    {#if view.damage.length > 0}
      <p>Corruption found:</p>
      <ul>
        {#each view.damage as { name: what, offset, doc } (offset)}
          <li>
            <span class="concept" data-concept="corrupt">{what}</span> at {place(offset)}: {doc}
          </li>
        {/each}
      </ul>
    {:else if !isOwn}
      <p>
        {view.file.children ? 'All checksums in view are valid.' : 'There is nothing to check.'}
      </p>
    {/if}
  </div>
  {#if changed.length > 0}
    <p>
      {plural(changed.length, 'byte')} of this copy changed.
      <button class="action" type="button" onclick={undoChanges}>Undo all changes</button>
    </p>
  {/if}
  {#if inside}
    <h3>Block {packed}, decompressed: {inside.bytes.length} bytes</h3>
    <HexGrid
      bytes={inside.bytes}
      spans={inside.span.children ?? []}
      label="block {packed}, decompressed"
      rowsMax={NARROW_ROWS}
    />
  {/if}
</div>

<style>
input {
  flex: 1 1 6rem;
  min-width: 0;
  min-height: var(--target);
}

select {
  max-width: 12rem;
}

.doc {
  min-height: 2lh;
}
</style>

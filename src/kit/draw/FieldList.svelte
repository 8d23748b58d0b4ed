<script lang="ts">
// The list of fields beside a hex grid. Hovering over a field highlights its bytes, and clicking
// selects its first byte. The list is one tab stop, and Up, Down, Home and End move within it.
import type { Span } from '../engine.ts';
import { type Leaf, tintOf } from './hex-grid.ts';
import { rove } from './roving.ts';

interface Props {
  leaves: readonly Leaf[];
  /** Index of the leaf that contains the selected byte, or -1. That leaf is kept in view. */
  selected: number;
  /** Index of the highlighted leaf, or -1. */
  lit: number;
  /** Height before the list scrolls. */
  heightPx: number;
  onselect: (offset: number) => void;
  onpoint: (leaf: number | undefined) => void;
}
let { leaves, selected, lit, heightPx, onselect, onpoint }: Props = $props();

const FIELDS_MAX = 32;

let list: HTMLElement | undefined = $state();

// List only the fields near the selected byte, because a long log has thousands.
const listed = $derived.by(() => {
  const middle = Math.max(selected, 0);
  const first = Math.max(0, Math.min(middle - FIELDS_MAX / 2, leaves.length - FIELDS_MAX));
  return leaves
    .slice(first, first + FIELDS_MAX)
    .map((leaf, index) => ({ ...leaf, index: first + index }));
});

$effect(() => {
  const field = list?.children[listed.findIndex(({ index }) => index === selected)];
  if (!(field instanceof HTMLElement) || !list) return;
  const bottom = field.offsetTop + field.offsetHeight - list.clientHeight;
  list.scrollTop = Math.min(Math.max(list.scrollTop, bottom), field.offsetTop);
});

/** The field that holds the tab stop: the selected one, or else the first. */
const stop = $derived(
  Math.max(
    0,
    listed.findIndex(({ index }) => index === selected),
  ),
);

/** Formats a field's value. Checksums are shown in hexadecimal. */
function shownValue({ kind, value, size }: Span): string {
  if (kind === 'checksum' && typeof value === 'number')
    return `0x${value.toString(16).padStart(8, '0')}`;
  return String(value ?? `${size} B`).replaceAll('\0', '');
}

/** Splits a path into a prefix that may be truncated and the field's own name. */
function namesOf(path: string): readonly [of: string, name: string] {
  const at = path.lastIndexOf('/') + 2;
  return at < 2 ? ['', path] : [path.slice(0, at), path.slice(at)];
}
</script>

<ul class="ui-list" aria-label="Fields" style:--grid="{heightPx}px" bind:this={list}>
  {#each listed as { span, path, index }, place (index)}
    <li data-field={tintOf(span.kind)} data-lit={index === lit ? '' : undefined}>
      <button
        class="ui-pressable"
        type="button"
        title={span.doc}
        tabindex={place === stop ? 0 : -1}
        onkeydown={(event) => rove(event, list, 'column')}
        onclick={() => onselect(span.offset)}
        onpointerenter={() => onpoint(index)}
        onpointerleave={() => onpoint(undefined)}
        onfocus={() => onpoint(index)}
        onblur={() => onpoint(undefined)}
      >
        <span class="swatch" aria-hidden="true"></span>
        <span class="path">
          <span class="of">{namesOf(path)[0]}</span><span>{namesOf(path)[1]}</span>
        </span>
        <span class="value">{shownValue(span)}</span>
      </button>
    </li>
  {/each}
</ul>

<style>
ul {
  position: relative;
  isolation: isolate; /* avoids repainting while other elements move */
  display: grid;
  align-content: start;
  max-height: var(--grid);
  overflow-y: auto;
}

li[data-field='corrupt'] {
  --tint: var(--c-corrupt-wash);
  --tint-ink: var(--c-corrupt);
}

button {
  display: grid;
  grid-template-columns: 1rem 1fr auto;
  align-items: center;
  gap: var(--space-2);
  width: 100%;
  min-height: 1.875rem;
  padding: 0 var(--space-2);
  text-align: start;
  color: var(--ink);
}

@media (pointer: coarse) {
  button {
    min-height: var(--target);
  }
}

[data-lit] button,
button:hover {
  background: var(--accent-wash);
}

.swatch {
  width: 1rem;
  height: 1rem;
  background: var(--tint);
  border: 1px solid var(--tint-ink);
}

[data-lit] .swatch {
  background: var(--tint-ink);
}

.path {
  display: flex;
  min-width: 0;
  white-space: pre;
}

.path span {
  flex: none;
  max-width: 100%;
}

.path .of {
  flex: 0 1 auto;
  min-width: 2ch;
}

.path span,
.value {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: pre;
}

.value {
  max-width: 14ch;
  color: var(--ink-soft);
}

@container hex (width < 54rem) {
  ul {
    max-height: 11.5rem;
    border-bottom: 1px solid var(--line);
  }
}
</style>

<script lang="ts">
// A heap page: line pointers at its start, row versions from its end, and free space between them.
// An arrow follows each ctid that leads to another version on the page.
import { grouped } from '../../../kit/text/format.ts';
import type { Page, Pointer, Version } from './heap.ts';
import { SLOTS } from './scene.ts';

interface Props {
  page: Page;
  /** The line pointers of the versions to outline. */
  written: readonly number[];
  offsets: readonly number[][] | undefined;
}
let { page, written, offsets }: Props = $props();

const ROW_PX = 22;
const STATUS = { live: 'live', dead: 'dead', held: 'dead, kept', pending: 'pending' };

/** A narrower table makes the drawing taller. */
const slots = $derived(Math.max(SLOTS, page.versions.length));
/** The column labels are at place -1. */
const topOf = (place: number): number => (slots - 1 - place) * ROW_PX;
const addressOf = ({ item }: Version): string => `(${page.number},${item})`;

function pointerText(pointer: Pointer): string {
  if (typeof pointer === 'number') return `→${pointer}`;
  return pointer === 'dead' ? '×' : '';
}

function pointerLabel(pointer: Pointer): string {
  if (typeof pointer === 'number') return `redirects to ${pointer}`;
  return pointer === 'version' ? 'in use' : pointer;
}

const arrows = $derived(
  page.versions.flatMap(({ ctid }, from) => {
    const to = page.versions.findIndex((version) => addressOf(version) === ctid);
    if (to < 0 || to === from || offsets?.[from]?.some(Boolean)) return [];
    const [start, end] = [topOf(from) + ROW_PX / 2 - 3, topOf(to) + ROW_PX / 2 + 3];
    return [`M0 ${start} C18 ${start} 18 ${end} 1 ${end} m5 -4 l-5 4 l5 4`];
  }),
);
</script>

<div class="page" style:--row="{ROW_PX}px">
  <div class="pointers">
    <span class="ui-small">Line pointers</span>
    {#each page.pointers as pointer, index (index)}
      <span
        class={['pointer ui-mono', { unused: pointer === 'unused' || pointer === 'dead' }]}
        data-part="pointer-{index + 1}"
        role="img"
        aria-label="Line pointer {index + 1}: {pointerLabel(pointer)}"
      >
        {index + 1}{pointerText(pointer)}
      </span>
    {/each}
  </div>
  <div class="body" data-part="versions" style:height="{(slots + 1) * ROW_PX}px">
    {#if page.versions.length < slots}
      <p
        class="free ui-center ui-note"
        data-part="free"
        style:height="{topOf(page.versions.length - 1) - 2}px"
      >
        {#if !offsets}{grouped(page.freeBytes)} bytes free{/if}
      </p>
    {/if}
    <p class="columns ui-soft" aria-hidden="true" style:top="{topOf(-1)}px">
      <span></span><span>row</span><span>xmin</span><span>xmax</span><span>ctid</span>
    </p>
    {#each page.versions as { item, xmin, xmax, ctid, text, status }, place (`${item} ${xmin}`)}
      {const [right = 0, up = 0] = $derived(offsets?.[place] ?? [])}
      <p
        class={['version columns', { written: written.includes(item) }]}
        data-status={status}
        data-part="item-{item} {status}"
        data-moves={offsets ? undefined : ''}
        style:transform="translate({110 * right}%, {topOf(place + up)}px)"
      >
        <b>{item}</b>
        <span class="ui-ellipsis">{text}</span>
        <span><span class="sr-only">xmin</span> {xmin}</span>
        <span><span class="sr-only">xmax</span> {xmax}</span>
        <span><span class="sr-only">ctid</span> {ctid}</span>
        <span class="status">{STATUS[status]}</span>
      </p>
    {/each}
    <svg aria-hidden="true">
      {#each arrows as d (d)}<path {d} />{/each}
    </svg>
  </div>
</div>

<style>
.page {
  --gutter: 18px;
  padding: var(--space-1) var(--space-1) 0;
  border: var(--stroke) solid var(--ink);
  border-radius: var(--radius);
  overflow-x: clip;
}

.pointers {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  align-items: center;
  min-height: 24px;
  margin-block-end: var(--space-1);
}

.pointers > .ui-small {
  margin-inline-end: var(--space-1);
}

.pointer {
  min-width: 1.25rem;
  padding-inline: 2px;
  background: var(--f-header);
  border: 1px solid var(--f-header-ink);
  color: var(--f-header-ink);
  font-size: var(--text-min);
  line-height: 20px;
  text-align: center;
}

.unused {
  background: none;
  border-style: dotted;
}

.body {
  position: relative;
}

.free {
  margin-inline-end: var(--gutter);
  background: radial-gradient(var(--line) 1px, transparent 1px) 0 0 / 8px 8px;
}

.columns {
  position: absolute;
  top: 0;
  display: grid;
  grid-template-columns: 4ch minmax(0, 1.7fr) repeat(2, minmax(0, 1fr)) minmax(0, 1.2fr) 3.75rem;
  align-items: center;
  width: calc(100% - var(--gutter));
  height: calc(var(--row) - 2px);
  padding-inline: var(--space-1);
  border: var(--stroke) solid transparent;
  font: var(--text-min) / 1 var(--font-mono);
  white-space: nowrap;
}

.version {
  background: var(--surface);
  border-color: var(--x-aborted);
  color: var(--ink-soft);
}

.written {
  outline: 3px solid var(--c-current);
}

.written,
.page .version:global([data-focus]) {
  outline-offset: -2px;
}

[data-status='live'] {
  background: var(--x-committed);
  border-color: var(--x-committed);
  color: var(--on-solid);
}

[data-status='held'] {
  background: var(--f-value);
  border-color: var(--x-intent);
  color: var(--f-value-ink);
}

[data-status='pending'] {
  border-color: var(--x-committed);
  border-style: dashed;
  color: var(--ink);
}

.status {
  font-family: var(--font-ui);
  text-align: end;
}

svg {
  position: absolute;
  inset: 0 0 0 auto;
  width: var(--gutter);
  height: 100%;
  fill: none;
  stroke: var(--ink);
  stroke-width: var(--stroke);
}

@container figure (width >= 36rem) {
  .columns {
    grid-template-columns: 2rem minmax(0, 1.7fr) repeat(3, minmax(0, 1fr)) 5rem;
    font-size: var(--text-ui);
  }

  .pointer {
    min-width: 2rem;
  }
}
</style>

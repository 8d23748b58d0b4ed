<script lang="ts">
// One log of LogMap.svelte. A band above the entries names their term. The prefix that the server
// knows to be committed has solid bands and a bar below. A discarded entry lies after the log.
import { untrack } from 'svelte';
import { letterOf } from '../../../../kit/text/nodes.ts';
import Card from '../../../store/draw/map/Card.svelte';
import { contentsOf, entryParts, mainEntry } from '../../entries.ts';
import { entryAt, type LogEntry, lastIndex } from '../../projection/log.ts';
import type { NodeView, PeerView } from '../../projection/node.ts';
import type { RaftState } from '../../projection/state.ts';
import {
  colorOfTerm,
  recentlyDiscarded,
  recentVerdict,
  type Stretch,
  stretchesOf,
  wordOf,
} from './layout.ts';
import { type Parcel, partOf } from './traffic.ts';

interface Props {
  now: RaftState;
  node: NodeView;
  /** Set for a large log, whose entries have their term's color, and arrive within their columns. */
  large: { parcels: readonly Parcel[]; nowTicks: number } | undefined;
  /** The indexes of the first and the last column. */
  firstIndex: number;
  newestIndex: number;
  /** The selected leader's view of this log. */
  progress: PeerView | undefined;
  isAnimated: boolean;
}
let { now, node, large, firstIndex, newestIndex, progress, isAnimated }: Props = $props();

const SLIDE_MS = 250;
/** A log that is this many entries behind can be scrolled out of view on a phone. */
const LAG_MIN = 3;

const { id, log } = $derived(node);
const end = $derived(lastIndex(log));
const entries = $derived(log.entries.filter(({ index }) => index >= firstIndex));
const terms = $derived([
  ...termsOf(entries.filter(({ index }) => index <= log.commitIndex)),
  ...termsOf(entries.filter(({ index }) => index > log.commitIndex)),
]);
const { parcels, nowTicks } = $derived(large ?? { parcels: [], nowTicks: 0 });
/** At the end of a step, no traveling entry covers the logs. */
const arriving = $derived(isAnimated || nowTicks > now.nowTicks ? parcels : []);
const discarded = $derived(recentlyDiscarded(now, node));
const lost = $derived(mainEntry(discarded));
const verdict = $derived(recentVerdict(node, now.nowTicks));

function termsOf(part: readonly LogEntry[]): Stretch[] {
  const values = part.map(({ term }) => term);
  return stretchesOf(values, part[0]?.index);
}

function columns(first: number, last = first): string {
  return `${Math.max(first - firstIndex, 0) + 1} / ${Math.max(last - firstIndex, 0) + 2}`;
}

/** A new entry slides from its server to its index, unless it has traveled there. */
function slideIn(cell: HTMLElement): void {
  if (!untrack(() => isAnimated && (node.role === 'leader' || !large))) return;
  const translate = [`${-cell.offsetLeft - cell.offsetWidth}px`, '0'];
  cell.animate({ translate, zIndex: [2, 2] }, { duration: SLIDE_MS, easing: 'ease-out' });
}
</script>

{#snippet card(entry: LogEntry, record?: 'volatile' | 'lost')}
  {const contents = $derived(contentsOf(now, entry))}
  {#if typeof contents === 'object' && !large}
    <Card entry={{ ...contents, ...(record && { record }) }} />
  {:else}
    <span
      class="word ui-center {entry.kind}"
      data-concept={record}
      style:--term={colorOfTerm(entry.term)}
    >
      {wordOf(now, entry)}
    </span>
  {/if}
{/snippet}

<div
  class={['log', { large, down: node.machine === 'down' && !large }]}
  role="group"
  aria-label="Log of {letterOf(id)}, committed to index {log.commitIndex}"
>
  {#if log.commitIndex >= firstIndex}
    <i class="committed" style:grid-column={columns(firstIndex, log.commitIndex)}></i>
  {/if}
  {#if log.base >= firstIndex}
    <span class="snapshot" style:grid-column={columns(firstIndex, log.base)}><b>snapshot</b></span>
  {/if}
  {#each terms as { value, first, last } (first)}
    <span
      class={['term', { open: last > log.commitIndex }]}
      aria-hidden="true"
      style:grid-column={columns(first, last)}
      style:--term={colorOfTerm(value)}
    >
      <b>{value > 9 && first === last ? value : `term ${value}`}</b>
    </span>
  {/each}
  {#each entries as entry (`${entry.index} ${entry.term}`)}
    <span
      class="cell"
      data-part={entryParts([id], entry.index)[0]}
      style:grid-column={columns(entry.index)}
      {@attach slideIn}
    >
      <span class="sr-only">Entry {entry.index}, term {entry.term}:</span>
      {@render card(entry, entry.persisted ? undefined : 'volatile')}
    </span>
  {/each}
  {#each arriving as parcel (parcel.message.id)}
    {const { message, entry, lostAtTicks } = $derived(parcel)}
    {const isInFlight = $derived(message.sentAtTicks < nowTicks && nowTicks < lostAtTicks)}
    {#if entry && message.to === id && isInFlight && entryAt(log, entry.index)?.term !== entry.term}
      <span
        class="arriving"
        aria-hidden="true"
        style:grid-column={columns(entry.index)}
        style:--rows={(message.from - id) * (1 - partOf(parcel, nowTicks, 0))}
      >
        {@render card(entry)}
      </span>
    {/if}
  {/each}
  {#if end > 0 && newestIndex - end >= LAG_MIN}
    <span class="end" style:grid-column={columns(end + 1, newestIndex)}>◂ log ends at {end}</span>
  {/if}
  {#if verdict?.type === 'raft.reject' && verdict.previousIndex > end}
    <b class="missing ui-center" style:grid-column={columns(verdict.previousIndex)}>?</b>
  {/if}
  {#if lost}
    <span class="discarded" data-part="discarded-{id}">
      <b>{discarded.length > 1 ? `${discarded.length} ` : ''}discarded</b>
      {@render card(lost, 'lost')}
    </span>
  {/if}
  {#if progress && progress.matchIndex >= firstIndex}
    <b class="pointer" style:grid-column={columns(progress.matchIndex)}>●</b>
  {/if}
  {#if progress && progress.nextIndex >= firstIndex}
    <b class="pointer" style:grid-column={columns(progress.nextIndex)}>▲</b>
  {/if}
</div>

<style>
.log {
  position: relative;
  display: grid;
  grid-template: var(--band-height) var(--card-height) var(--bar-height) / var(--columns);
  align-content: center;
  height: var(--row);
}

.down {
  filter: saturate(0.35);
}

.committed {
  grid-row: 2 / 4;
  background: var(--s-committed);
}

.term {
  display: flex;
  grid-row: 1;
  margin-inline: 1px;
  background: var(--term);
  border-radius: var(--radius) var(--radius) 0 0;
  line-height: var(--band-height);
  color: var(--on-solid);
  white-space: nowrap;
}

.open {
  background: color-mix(in srgb, var(--term) 10%, var(--surface));
  box-shadow: inset 0 0 0 1px var(--term);
  color: var(--term);
}

:is(.term, .snapshot) b {
  position: sticky;
  left: 0;
  padding-inline: 2px;
  font-weight: 600;
}

.cell,
.arriving,
.snapshot,
.missing {
  position: relative;
  grid-row: 2;
  margin-inline: 1px;
}

.log :global(.entry.entry) {
  width: 100%;
}

.arriving {
  z-index: 2;
  box-shadow: 0 2px 5px var(--ink-soft);
  transform: translate(6%, calc(var(--rows) * var(--row))) rotate(-4deg) scale(0.85);
}

.word {
  height: var(--card-height);
  background: var(--surface);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  color: var(--ink-soft);
  white-space: nowrap;
}

:where(.large) .word {
  background: color-mix(in oklab, var(--term) 24%, var(--surface));
  border-color: var(--term);
  font-size: clamp(var(--text-min), 3.6cqw, 1rem);
  color: var(--ink);
}

.large .command {
  font-weight: 700;
}

.word[data-concept='volatile'] {
  border: 2px dashed var(--tone);
}

.word[data-concept='lost'] {
  border-style: dotted;
  text-decoration: line-through;
}

.snapshot {
  display: flex;
  align-items: center;
  overflow: clip;
  background: repeating-linear-gradient(-45deg, var(--line) 0 1px, var(--surface) 1px 5px);
  border: 1px solid var(--line-strong);
}

.end {
  position: sticky;
  left: 0;
  grid-row: 2;
  place-self: center start;
  padding-inline: 3px;
  font-weight: 600;
  white-space: nowrap;
}

.end:has(+ .missing) {
  grid-row: 1;
}

.missing {
  background: var(--surface);
  border: 2px dashed var(--wrong);
  border-radius: var(--radius);
  font-size: var(--text-ui);
  color: var(--wrong);
}

.discarded {
  --c-lost: var(--wrong);
  display: grid;
  grid-area: 1 / -2 / 3 / -1;
  grid-template-columns: minmax(0, 1fr);
  margin-inline: 5px 3px;
  line-height: var(--band-height);
  color: var(--wrong);
  white-space: nowrap;
  rotate: 4deg;
}

.pointer {
  z-index: 2;
  grid-row: 3;
  place-self: end center;
  margin-bottom: -2px;
  font-size: var(--text-ui);
  line-height: 0.8;
  color: var(--c-current);
  paint-order: stroke;
  -webkit-text-stroke: 3px var(--surface);
}

/* The outline stays inside its cell, so that it never covers a neighbor. */
.log .cell:global(:is([data-focus], [data-pointed])) {
  z-index: 1;
  outline-offset: -1px;
}
</style>

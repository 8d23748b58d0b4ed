<script lang="ts">
// A whole store: its client, its memtables in memory, and its logs, tables and manifest on disk.
// A file's entries are in memory too, in the page cache, until a sync moves them to the disk.
// Selecting a place or an entry opens its details. `--store-height` sets the drawing's height.
import { tick } from 'svelte';
import Medium from '../../../../kit/draw/Medium.svelte';
import { travel } from '../../../../kit/draw/travel.svelte.ts';
import { tablesText } from '../../../../kit/events/store.ts';
import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import { capitalize, cssPercent, grouped } from '../../../../kit/text/format.ts';
import Lazy from '../../../../kit/ui/Lazy.svelte';
import { rovingStop } from '../../../../kit/ui/roving-stop.ts';
import type { LsmScenario } from '../../lsm/scenario.ts';
import {
  type Entry,
  liveTables,
  nameOf,
  newestSequences,
  type Place,
  partOf,
  type TablePlace,
  writeAmplification,
} from '../../lsm/state.ts';
import { entriesText, looksUnsorted } from '../../lsm/words.ts';
import Card from './Card.svelte';
import ClientRow from './ClientRow.svelte';
import KeySearch from './KeySearch.svelte';
import { labeled, rangesOf, tablesOf, tableWidths, widthsOf } from './layout.ts';
import { cachedIn, entriesOf, tablesOnDisk } from './media.ts';
import RangeBars from './RangeBars.svelte';
import type { Selection } from './selection.ts';
import Towers from './Towers.svelte';
import { tripsBetween, vacated } from './trips.ts';

interface Props {
  player: PlayerOf<LsmScenario>;
  /** The number of levels to draw even if they are empty. Below 2, only the places are drawn. */
  levels?: number;
  /** The key to find in the files and to label in a crowded table. Selecting an entry sets it. */
  followed?: string;
}
let { player, levels = 3, followed = $bindable() }: Props = $props();

/** The width of a row's label and of the frames around it. */
const MARGIN_PX = 66;
/** The share of the width that the key ranges take. */
const RANGES_SHARE = 0.17;
/** The share of the width that the page cache takes, if it is beside the memtables. */
const CACHE_SHARE = 0.25;
/** A narrower drawing omits the write amplification, and the key range of a lone table. */
const WIDE_PX = 560;
/** A narrower file is titled with its number alone. */
const NAME_PX = 95;
/** A narrower file has the second, shorter form of its note. */
const NOTE_PX = 140;
const NOTES = {
  range: ['out of range', 'range'],
  filter: ['filter says no', 'filter'],
  absent: ['not here', 'no'],
  value: ['found', 'found'],
  tombstone: ['tombstone', 'found'],
  unsynced: ['', 'not synced'], // the label of a wider page cache says so
  synced: ['not listed yet', 'new'],
  obsolete: ['not in use', 'unused'],
} as const;
const CONCEPTS = { unsynced: 'volatile', synced: 'durable', live: 'durable', obsolete: 'lost' };

/** The button that regains the focus when the details close. */
let opener: HTMLElement | undefined;
let widthPx = $state(640);
let selection: Selection | undefined = $state.raw();

const now = $derived(player.state);
const { memtable, frozen, logs, manifest, verdicts, request, write } = $derived(now);
const tables = $derived(tablesOnDisk(now));
const before = $derived(player.leg?.before);
/** The files whose entries are leaving their row. They stay in it, empty, until those have arrived. */
const movedDown = $derived(
  before?.tables.filter(({ number, level }) =>
    tables.some((table) => table.number === number && table.level !== level),
  ) ?? [],
);
const synced = $derived(
  cachedIn(before ?? now).filter((file) => !cachedIn(now).map(nameOf).includes(nameOf(file))),
);
const left: readonly Place[] = $derived([...movedDown, ...synced]);
const newest = $derived(newestSequences(now));
const requested = $derived(request && 'key' in request ? request.key : undefined);
const isSearched = $derived(
  partOf(memtable) in verdicts ||
    (write?.isAcknowledged === false &&
      memtable.entries.some(({ sequence }) => sequence === write.sequence)),
);
const diskBytes = $derived(Object.values(now.durableBytes).reduce((sum, size) => sum + size, 0));
const levelCount = $derived(Math.max(levels, ...tables.map(({ level }) => level + 1)));
const isPlain = $derived(levels <= 1);
const hasRanges = $derived(!isPlain && (widthPx >= WIDE_PX || tables.length > 1));
const rowPx = $derived(widthPx * (hasRanges ? 1 - RANGES_SHARE : 1) - MARGIN_PX);
const rows = $derived(
  Array.from({ length: levelCount }, (_, level) => tablesOf([...tables, ...movedDown], level)),
);
const rowWidths = $derived(
  isPlain ? rows.map((row) => widthsOf(row, rowPx)) : tableWidths(rows, rowPx),
);
const cached = $derived([...cachedIn(now), ...synced]);
const cachePx = $derived(isPlain ? rowPx : widthPx * CACHE_SHARE);
const bars = $derived(
  rangesOf(rows.flat().filter((table) => table.status === 'live' && !left.includes(table))),
);
const cost = $derived(
  !isPlain && widthPx >= WIDE_PX && now.putBytes > 0
    ? ` · ${writeAmplification(now)} bytes written per byte put`
    : '',
);
const memtableNote = $derived(
  !isPlain && memtable.entries.some((entry) => looksUnsorted(memtable.entries, entry))
    ? `${widthPx >= WIDE_PX ? 'a skip list, ' : ''}capitals first`
    : 'a skip list',
);

// The details cover the drawing, so they close when it changes.
$effect(() => {
  void [player.cursor, player.run];
  selection = undefined;
});

function open({ currentTarget }: MouseEvent, next: Selection): void {
  opener = currentTarget as HTMLElement;
  player.pause();
  selection = next;
}

function select(event: MouseEvent, place?: Place): void {
  const target = event.target as Element;
  const { sequence } = target.closest<HTMLElement>('[data-sequence]')?.dataset ?? {};
  const pressed = place?.entries.find((entry) => String(entry.sequence) === sequence);
  followed = pressed?.key ?? followed;
  const own = place?.entries.find(({ key }) => key === followed);
  open(event, { place, entry: pressed ?? own ?? place?.entries[0] });
}

async function change(next: Selection | undefined): Promise<void> {
  selection = next;
  followed = next?.entry?.key ?? followed;
  await tick();
  if (!next) opener?.focus({ preventScroll: true });
}

function statusOf(place: Place | TablePlace): TablePlace['status'] {
  if ('status' in place) return place.status;
  return place.number < manifest.firstLog ? 'obsolete' : 'live';
}

function noteOf(place: Place, entries: readonly Entry[]): readonly string[] {
  const note = verdicts[partOf(place)] ?? statusOf(place);
  if (note !== 'live') return NOTES[note];
  if (place.kind === 'table') return entries.length > 1 ? [entriesText(entries.length)] : [];
  if (entries.length === 0) return [];
  if (entries.at(-1)?.record === 'lost') return ['its unsynced end is lost', 'end lost'];
  return entries.at(-1)?.record === 'volatile' ? NOTES.unsynced : [`${entries.length} synced`];
}
</script>

{#snippet entryIn(place: Place, entry: Entry, isStripe = false, kind: string = place.kind)}
  {const isHidden = $derived(entry.sequence < (newest.get(entry.key) ?? 0))}
  {const part = $derived(partOf(place, entry))}
  {const record = $derived(entry.record ?? (kind === 'unsynced' ? 'volatile' : undefined))}
  <Card
    entry={{ ...entry, record }}
    {kind}
    part={left.includes(place) ? vacated(part) : part}
    {isStripe}
    {isHidden}
  />
{/snippet}

{#snippet files(name: string, places: readonly Place[], widths: number[], level?: number)}
  {const isCache = $derived(places === cached)}
  <div class={['row', { cache: isCache }]} role="group" aria-label={name} data-level={level}>
    {#if isCache}
      <span class="ui-small"><b>{name}</b> <span>not synced</span></span>
    {:else if places !== logs || logs.length === 0}<span class="ui-small">{name}</span>{/if}
    {#each places as place, index (place.number)}
      {const roomPx = $derived(widths[index] ?? 0)}
      {const entries = $derived(entriesOf(place, isCache))}
      {const note = $derived(noteOf(place, entries)[roomPx < NOTE_PX ? 1 : 0])}
      {const shown = $derived(labeled(entries, roomPx, requested ?? followed))}
      <button
        class={[
          'file ui-pressable',
          place.kind,
          { 'log-tape': places === logs, dense: shown.size < entries.length },
        ]}
        type="button"
        tabindex="-1"
        inert={left.includes(place)}
        data-part={left.includes(place) ? undefined : partOf(place)}
        data-concept={isCache ? 'volatile' : CONCEPTS[statusOf(place)]}
        data-verdict={verdicts[partOf(place)]}
        style:--room="{roomPx}px"
        onclick={(event) => select(event, place)}
      >
        <span class="title">
          <b class={{ 'sr-only': isCache && roomPx < NOTE_PX }}>
            <span
              class={{
                'sr-only': roomPx < NAME_PX && (note !== undefined || roomPx < NAME_PX / 2),
              }}
            >
              {capitalize(place.kind)}
            </span>
            {place.number}
          </b>
          <span>{note}</span>
        </span>
        <span class="entries">
          {#each entries as entry (entry.sequence)}
            {@render entryIn(place, entry, !shown.has(entry), isCache ? 'unsynced' : place.kind)}
          {/each}
        </span>
      </button>
    {/each}
    {#if isCache && !manifest.isSynced}
      <b class="edit manifest-sheet ui-center" data-concept="volatile" data-part="manifest">
        Manifest edit
      </b>
    {:else if places.length === 0}<span class="empty"></span>{/if}
    {#if hasRanges && level !== undefined}
      <RangeBars {bars} {level} />
    {:else if hasRanges && !isCache}
      <span class="axis" aria-hidden="true">Key ranges<br />a → z</span>
    {/if}
  </div>
{/snippet}

<div
  class={['store', { full: !isPlain }]}
  style:--ranges-width={cssPercent(RANGES_SHARE)}
  style:--cache-width={cssPercent(CACHE_SHARE)}
  bind:clientWidth={widthPx}
  {@attach before && travel(() => player.leg?.progress, tripsBetween(before, now))}
>
  <div class="parts" inert={selection !== undefined} {@attach rovingStop}>
    <ClientRow {now} />
    <Medium kind="memory" isOff={now.phase === 'off'}>
      <div class="memtables">
        {#each frozen ? [frozen, memtable] : [memtable] as place (place.number)}
          {const verdict = $derived(verdicts[partOf(place)])}
          <button
            class={['memtable ui-pressable', { frozen: place === frozen }]}
            type="button"
            data-part={partOf(place)}
            onclick={(event) => select(event, place)}
          >
            <span class="name">
              <b>{capitalize(nameOf(place))}</b>&ensp;
              {#if place === frozen}frozen{:else if verdict}{NOTES[verdict][0]}{:else if !frozen}
                {place.entries.length > 0 ? memtableNote : 'empty'}
              {/if}
            </span>
            <Towers
              entries={place.entries}
              sought={isSearched && place === memtable ? requested : undefined}
            >
              {#snippet card(entry)}{@render entryIn(place, entry)}{/snippet}
            </Towers>
          </button>
        {/each}
      </div>
      {@render files('Page cache', cached, widthsOf(cached, cachePx))}
    </Medium>
    <Medium kind="disk" note="{grouped(diskBytes)} bytes{cost}">
      {#if manifest.number > 0}
        <button
          class="manifest manifest-sheet ui-pressable ui-ellipsis"
          type="button"
          tabindex="-1"
          data-part="manifest"
          onclick={select}
        >
          <b>Manifest</b>
          {manifest.hasNewEdit
            ? 'has a new edit'
            : `lists ${tablesText(liveTables(now).map(({ number }) => number))}`}
        </button>
      {/if}
      {@render files('Log', logs, widthsOf(logs, rowPx))}
      {#each rows as row, level (level)}
        {@render files(levelCount > 1 ? `Level ${level}` : 'Tables', row, rowWidths[level]!, level)}
      {/each}
      {#if !isPlain}
        <KeySearch {player} key={followed ?? ''} onopen={open} />
      {/if}
    </Medium>
  </div>
  {#if selection}
    <div class="details">
      <Lazy
        load={() => import('./Details.svelte')}
        props={{ player, selection, followed, onselect: change }}
      />
    </div>
  {/if}
</div>

<style>
/* Every size follows the height, so the drawing fits a short window without scrolling. */
.store {
  --height: calc(var(--store-height, 21rem) * 1.1);
  --card-height: clamp(1.7rem, var(--height) * 0.088 - 0.25rem, 2.6rem);
  --card-width: calc(var(--card-height) * 2.15);
  --card-text: clamp(var(--text-min), var(--card-height) * 0.4, var(--text-ui));
  --floor: clamp(5px, var(--height) * 0.04 - 8px, 12px);
  --gutter: clamp(2px, var(--height) * 0.04 - 11px, 8px);
  position: relative;
}

/* The other parts leave room for the search. */
.full {
  --height: calc(var(--store-height, 25rem) * 0.85 + 2rem);
}

/* On a phone, that room comes from an empty level 2, or else from the values in the tables. */
@media (width < 30rem) and (height < 46rem) {
  .full [data-level='2']:has(.empty) {
    --card-height: 0.2rem;
  }

  .full:has([data-level='2'] .file) [data-level] {
    --card-height: 1.2rem;
  }

  .full:has([data-level='2'] .file) .table :global(.entry) {
    align-content: start;
    overflow: clip;
    line-height: 1.1rem;
  }
}

.parts {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: calc(var(--gutter) + 1px);
}

.parts > :global(.medium.medium) {
  position: relative;
  padding: 2px 6px var(--gutter);
}

.parts > :global(.medium.medium > p) {
  margin: 0;
}

.memtables {
  display: flex;
  gap: var(--space-2);
  margin-top: -1.1rem;
}

.memtable {
  flex: 1 1 5.5rem;
  min-width: 5.5rem;
  border-radius: var(--radius);
}

.name {
  display: block;
  height: 1lh;
  overflow: clip; /* hides a note that does not fit */
  font-size: var(--text-label);
  line-height: 1.1rem;
  text-align: start;
}

.memtable:first-child .name {
  padding-inline: 5rem 0;
}

.frozen {
  flex: 0 1 auto;
  background: repeating-linear-gradient(-45deg, var(--line) 0 1px, transparent 1px 6px) 0 1.1rem
    no-repeat;
}

.manifest {
  position: absolute;
  inset: 2px 6px auto auto;
  max-width: calc(100% - 8.5rem);
  line-height: 1rem;
  font-size: var(--text-label);
}

.row {
  display: flex;
  gap: var(--gutter);
  height: calc(var(--card-height) + 1.05rem + 2 * var(--gutter) / 1.5);
  margin-top: var(--gutter);
}

.row > .ui-small {
  flex: 0 0 2.5rem;
  align-self: center;
  white-space: nowrap;
}

.cache > .ui-small {
  flex-basis: 4.25rem;
  line-height: 1.15;
  white-space: normal;
}

.edit {
  --c-durable: var(--tone);
  --c-durable-wash: var(--wash);
  border-style: dashed;
  font-size: var(--text-min);
  line-height: 1.1;
}

/* The full drawing has no height to spare, so its page cache is beside the memtables. */
.full .memtables {
  margin-inline-end: calc(var(--cache-width) + var(--space-2));
}

.full .cache {
  position: absolute;
  inset: auto 6px var(--gutter) auto;
  width: var(--cache-width);
}

.full .cache > .ui-small {
  position: absolute;
  bottom: 100%;
  height: 1lh;
  overflow: clip; /* hides a note that does not fit */
}

.cache > .ui-small > * {
  white-space: nowrap;
}

.axis {
  flex: 0 0 var(--ranges-width);
  align-self: end;
  font-size: var(--text-min);
  line-height: 1.1;
  text-align: center;
  color: var(--ink-soft);
}

.empty {
  flex: 1;
  border: 1px dotted var(--line-strong);
  border-radius: var(--radius);
}

.file {
  display: grid;
  grid-template: auto 1fr / minmax(0, 1fr);
  min-width: 0;
  max-width: var(--room);
}

.file:not(.log-tape) {
  border: var(--stroke) solid var(--tone);
  border-radius: var(--radius);
}

:is(.file, .manifest, .memtable):hover {
  box-shadow: 0 0 0 1.5px var(--ink);
}

.dense {
  width: var(--room);
}

.title {
  display: flex;
  flex-wrap: wrap; /* a note that does not fit is clipped as a whole */
  gap: 0.3rem;
  justify-content: space-between;
  height: 0.95rem;
  padding-inline: var(--space-1);
  overflow: clip;
  font-size: var(--text-min);
  line-height: 0.95rem;
  text-align: start;
  white-space: nowrap;
}

.table[data-concept='durable']:not([data-verdict='range'], [data-verdict='filter']) .title {
  background: var(--tone);
  color: var(--on-solid);
}

.cache .file {
  border-style: dashed;
}

.row .file[inert] {
  border: 1px dotted var(--line-strong);

  & > * {
    visibility: hidden;
  }
}

.file:is([data-concept='lost'], [data-verdict='range'], [data-verdict='filter']) .entries {
  filter: grayscale(1);
}

.entries {
  display: flex;
  gap: 2px;
  align-items: center;
  padding-inline: calc(var(--gutter) / 1.5);
}

.dense .entries {
  gap: 0;
}

.dense :global(.entry:not(.stripe)) {
  width: auto;
  min-width: min(2rem, 100%);
  max-width: var(--card-width);
  padding-inline: 2px;
}

.log:last-of-type {
  flex-grow: 1;
  max-width: none;
}

.log:not(.dense) .entries {
  gap: 6px;
  padding-inline: 4px;
}

.details {
  position: absolute;
  z-index: 4;
  inset: -4px -4px auto;
  height: var(--details-height, calc(100% + 8px));
  overflow: hidden auto;
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  border-radius: 6px;
}
</style>

<script lang="ts">
// A stack of tables, with a row for each table and a column for each key. A compaction writes its
// output in the row above the stack: the entries that it keeps travel there, and the others fall.
import { easeCubicInOut } from 'd3';
import { followAction, SCROLLER } from '../../../kit/draw/follow-action.ts';
import { mix } from '../../../kit/draw/ramp.ts';
import { plural } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Row } from '../../../systems/store/tables.ts';
import { rowCountOf, type Shelf, shelvesBetween } from './merge-layout.ts';
import { columnPart, type MergeState, snapshotTables } from './merge-projection.ts';
import { keysOf, MERGE_KEYS, TABLES_MAX } from './merge-world.ts';

interface Props {
  now: MergeState;
  /** The previous state, and the drawing's progress from there to `now`. */
  before?: MergeState | undefined;
  progress?: number | undefined;
  /** Without it, the drawing is a picture, with no room for more tables or for an output. */
  onread?: (key: string) => void;
}
let { now, before = now, progress = 1, onread }: Props = $props();

const eased = $derived(easeCubicInOut(progress));
const shelves = $derived(shelvesBetween(before, now, eased));
const live = $derived(shelves.filter(({ concept }) => concept !== 'lost'));
const rowCount = $derived(mix(rowCountOf(before), rowCountOf(now), eased));
/** As text, the keys compare equal between frames, so the columns are not measured in each one. */
const keysText = $derived(JSON.stringify(keysOf(shelves, [...MERGE_KEYS, now.key])));
const keys: string[] = $derived(JSON.parse(keysText));
/** The notes use the row above the tables, or a deleted input's if there is no such row. */
const aboveRow = $derived((shelves[0]?.row ?? 0) + 1);
const noteRow = $derived(aboveRow > rowCount && now.deleted[0] ? shelves[1]?.row : aboveRow);
const answered = $derived(now.checks.slice(0, before.checks.length));
const seen = $derived(snapshotTables(now));
const columnOf = (key: string) => keys.indexOf(key) + 2;
const holds = (table: Pick<Shelf, 'rows'> | undefined, { sequence }: Row) =>
  table?.rows.some((row) => row.sequence === sequence);
/** A read starts above the newest table, and stops in the middle of each one that it checks. */
const reachOf = ({ checks }: MergeState) =>
  (shelves.find(({ number }) => number === checks.at(-1)?.table)?.row ?? aboveRow - 0.5) - 0.5;

let viewPx = $state(0);
let gridPx = $state(0);
const followed = $derived(`[data-part="${columnPart(now.latest)}"]`);
/** The keys that are scrolled out of view, in whole or in part, and an arrow toward each. */
let arrows: ReadonlyMap<string, string> = $state(new Map());

function noteArrows(view: HTMLElement): void {
  const start = view.querySelector('.name')?.getBoundingClientRect().right ?? 0;
  const end = view.getBoundingClientRect().right;
  const columns = [...view.querySelectorAll('.column')];
  arrows = new Map(
    keys.flatMap((key, index) => {
      const { left = start, right = end } = columns[index]?.getBoundingClientRect() ?? {};
      return left < start - 1 ? [[key, '←']] : right > end + 1 ? [[key, '→']] : [];
    }),
  );
}

function follow(view: HTMLElement): void {
  if (gridPx > viewPx) followAction(view, followed);
  noteArrows(view);
}

function partOf({ concept, number }: Shelf): string {
  if (concept !== 'durable') return concept === 'volatile' ? 'output' : 'deleted';
  return `table${number === now.tables[0]?.number ? ' newest' : ''}${seen.includes(number) ? ' snapshot' : ''}`;
}

function textOf({ key, value, sequence }: Row): string {
  return `${key} ${value ?? 'deleted'}${now.dropped.includes(sequence) ? ' (dropped)' : ''}`;
}

const label = $derived(
  live.map(({ number, rows }) => `Table ${number}: ${rows.map(textOf).join(', ')}.`).join(' '),
);
</script>

{#snippet cell(entry: Row, shelf: Shelf, isFalling = false)}
  {const versions = $derived(shelf.rows.filter(({ key }) => key === entry.key))}
  {const isFound = $derived(
    now.checks.some(({ isFound, table }) => isFound && table === shelf.number),
  )}
  {const isDropped = $derived(now.dropped.includes(entry.sequence) && !isFalling)}
  {const isTraveling = $derived(shelf.concept === 'volatile' && !holds(before.output, entry))}
  {const source = $derived((isTraveling && live.findLast((one) => holds(one, entry))) || shelf)}
  {const isLeaving = $derived(isFalling || shelf.concept === 'lost')}
  {const record = $derived(shelf.concept === 'volatile' ? 'volatile' : undefined)}
  <!-- It is no tab stop, because the key field offers the same read. -->
  <button
    class={[
      'cell',
      {
        copied: shelf !== shelves[0] && holds(now.output ?? before.output, entry),
        half: versions.length > 1,
        older: versions[0] !== entry,
        outside: arrows.has(entry.key),
      },
    ]}
    type="button"
    tabindex="-1"
    inert={!onread || isLeaving}
    data-part={isFound && entry.key === now.key && versions[0] === entry ? 'found' : undefined}
    style:--column={columnOf(entry.key)}
    style:--below={isFalling ? progress ** 2 : (shelf.row - source.row) * (1 - eased)}
    style:rotate={isFalling ? `${20 * progress ** 2}deg` : undefined}
    style:opacity={isLeaving ? 1 - progress ** 3 : undefined}
    onclick={() => onread?.(entry.key)}
  >
    {#if onread}<span class="sr-only">Read {entry.key}:</span>{/if}
    <Card entry={{ ...entry, record: isDropped ? 'lost' : record }} />
  </button>
  {#if isDropped && !before.dropped.includes(entry.sequence)}{@render cell(entry, shelf, true)}{/if}
{/snippet}

<div
  class={['tables', { crowded: Math.max(now.tables.length, now.deleted.length) > TABLES_MAX }]}
  role={onread ? 'group' : 'img'}
  aria-label={label || 'No tables'}
  data-part="tables"
  style:--rows={onread ? rowCount : now.tables.length}
>
  <div
    class="view"
    {...gridPx > viewPx ? SCROLLER : {}}
    bind:clientWidth={viewPx}
    onscroll={({ currentTarget }) => noteArrows(currentTarget)}
    {@attach follow}
  >
    <div class="grid" style:--columns={keys.length} bind:offsetWidth={gridPx}>
      {#each shelves as shelf, index (shelf.number)}
        <div
          class={[
            'shelf',
            { input: now.output && index > 0 && index <= (now.inputCount ?? now.tables.length) },
          ]}
          data-concept={shelf.concept}
          data-part={partOf(shelf)}
          style:--row={shelf.row}
          style:opacity={shelf.opacity}
        >
          <span class="name shape ui-center" data-concept={shelf.concept}>
            <b>Table {shelf.number}</b>
            {#if shelf.concept === 'volatile'}<small>not synced</small>{/if}
          </span>
          {#if shelf.concept !== 'lost' || before.tables.some(({ number }) => number === shelf.number)}
            {#each shelf.rows as entry}{@render cell(entry, shelf)}{/each}
            {#if shelf.rows[0] && shelf.rows.every(({ key }) => arrows.has(key))}
              {const { key } = $derived(shelf.rows[0])}
              <i class="beyond" aria-hidden="true">{key} {arrows.get(key)}</i>
            {/if}
          {:else}
            <span class="ui-note">deleted</span>
          {/if}
          {#if answered.some(({ table, isFound }) => table === shelf.number && !isFound)}
            <span class="miss" style:--column={columnOf(now.key)}>
              <b>no <span>{now.key}</span></b>
            </span>
          {/if}
        </div>
      {/each}
      {#each keys as key (key)}
        <span class="column" data-part={columnPart(key)} style:--column={columnOf(key)}></span>
      {/each}
      {#if now.checks.length > 0}
        <span
          class="read"
          style:--column={columnOf(now.key)}
          style:--row={aboveRow - 1}
          style:--reach={mix(reachOf(before), reachOf(now), eased)}
        ></span>
      {/if}
    </div>
  </div>
  <p class="notes" style:--row={noteRow}>
    {#if now.snapshot === 'released'}
      <b data-part="snapshot">Snapshot released</b>
    {:else if now.snapshot !== undefined}
      <b data-part="snapshot">
        Snapshot reads {seen.length === 1 ? `table ${seen[0]}` : plural(seen.length, 'table')}
      </b>
    {/if}
    {#if now.value !== undefined}
      <b class="ui-mono" data-part="result">{now.key} → {now.value ?? 'not found'}</b>
    {/if}
  </p>
  {#if gridPx > viewPx}<p class="more ui-small">← more keys →</p>{/if}
</div>

<style>
/* The height is fixed, so the rows become thinner when the reader adds tables. */
.tables {
  --pitch: calc(100cqh / var(--rows));
  position: relative;
  height: min(2.8rem * min(var(--rows), 7.3), var(--stage-room, 100rem) - 6.25rem);
  container: tables / size;
  font-size: var(--text-label);
  line-height: 1.15;
}

/* It extends beyond the tables, so that it does not clip their outlines. */
.view {
  margin: -3px;
  overflow: auto hidden;
  scrollbar-width: thin;
}

.grid {
  display: grid;
  grid-template: 100cqh / 3.6rem repeat(var(--columns), minmax(max-content, 1fr));
  min-width: min-content;
  padding: 3px;
}

.shelf,
.read,
.notes {
  position: relative;
  top: calc((var(--rows) - var(--row)) * var(--pitch));
}

.shelf {
  display: grid;
  grid-area: 1 / 1 / 2 / -1;
  grid-template: 100% / subgrid;
  align-items: center;
  height: calc(var(--pitch) - 2px);
  border: 1px solid var(--tone);
  border-radius: var(--radius);
}

.input {
  background: repeating-linear-gradient(-45deg, var(--wash) 0 5px, transparent 5px 8px);
}

.shelf[data-concept='volatile'] {
  border-style: dashed;
}

.shelf[data-concept='lost'] {
  border-style: dotted;
}

.name {
  position: sticky;
  z-index: 3;
  left: 0;
  grid-area: 1 / 1 / 2 / -1;
  width: 3.5rem;
  height: 100%;
  border: 0;
  white-space: nowrap;
}

small {
  font-size: var(--text-min);
  letter-spacing: -0.03em;
  line-height: 1;
}

.beyond {
  position: sticky;
  left: 4rem;
  grid-area: 1 / 2 / 2 / -1;
  justify-self: start;
}

.outside {
  opacity: 0;
}

.shelf .name > b {
  padding-inline: 0;
}

.ui-note {
  grid-area: 1 / 2 / 2 / -1;
  padding-inline: var(--space-2);
}

.column,
.read,
.miss,
.cell {
  grid-area: 1 / var(--column);
  min-width: 1.5rem;
}

.column {
  position: relative;
  pointer-events: none;
}

.read {
  height: var(--pitch);
  scale: 1 calc(var(--row) - var(--reach));
  transform-origin: top;
  background: linear-gradient(var(--c-current) 0 0) center / 3px 100% no-repeat;
}

.miss,
.cell {
  z-index: 1;
  display: flex;
  align-items: center;
  justify-content: center;
  height: calc(100% - 2px);
  margin-inline: 1.5px;
}

.miss b {
  padding: 1px 4px;
  text-align: center;
  color: var(--on-solid);
  background: var(--c-current);
  border-radius: var(--radius);
}

.cell {
  --card-height: 100%;
  --card-text: var(--text-min);
  padding: 0;
  background: none;
  border: 0;
  cursor: pointer;
  translate: 0 calc(var(--below) * var(--pitch));
}

.cell :global(.entry) {
  flex: auto;
  width: auto;
  padding-inline: 1px;
}

/* Two versions of a key in one table share a cell, with the newer on top. */
.half {
  align-self: start;
  height: calc(var(--pitch) / 2);
  margin-block: -2px;
}

.half :global(.entry) {
  grid-auto-flow: column;
  gap: 0.3em;
  border-radius: var(--radius);
  justify-content: center;
}

.older {
  align-self: end;
}

.notes {
  position: absolute;
  right: 0;
  display: flex;
  gap: var(--space-3);
  align-items: center;
  height: calc(var(--pitch) - 5px);
}

.notes b {
  padding: var(--space-1) var(--space-2);
  font-size: var(--text-ui);
  color: var(--on-solid);
  background: var(--c-current);
  border-radius: var(--radius);
}

.shelf:first-child .cell {
  z-index: 2;
}

.copied {
  filter: grayscale(1);
}

.more {
  position: absolute;
  inset: calc(100% + var(--space-3)) 0 auto auto;
}

.crowded :global(.tombstone) {
  border-radius: 0.4rem 0.4rem 0 0;
}

.crowded :is(.miss span, small) {
  display: none;
}

@container tables (height < 20rem) {
  .crowded .cell :global(.entry) {
    grid-auto-flow: column;
    gap: 0.3em;
    justify-content: center;
    padding-inline: 0.3em;
  }
}

@container figure (width < 30rem) {
  .cell {
    letter-spacing: -0.05em;
  }

  .half :global(.entry > b) {
    display: none;
  }

  .miss b {
    width: min-content;
  }
}
</style>

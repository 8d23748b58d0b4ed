<script lang="ts">
// The drawing of the memtable figure. A flush moves entries down from memory to disk, and a
// get descends its key's column until it meets an entry (see shelves.ts).
import { cumsum } from 'd3';
import { followAction, SCROLLER } from '../../../kit/draw/follow-action.ts';
import Log from '../../../kit/draw/Log.svelte';
import { hueOf } from '../../../kit/draw/lsm/layout.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { plural } from '../../../kit/ui/format.ts';
import type { Row } from '../../../kit/worlds/store/tables.ts';
import type { MemtableState, Probe } from './projection.ts';
import {
  type Card,
  cardsOf,
  columnsOf,
  linksOf,
  type Shelf,
  shelvesOf,
  skippedBy,
} from './shelves.ts';

interface Props {
  now: MemtableState;
  /** The total height of the shelves. */
  heightRem?: number;
  hasLogs?: boolean;
  /** The part that stays in view if the shelves are wider than the figure. */
  followed?: string | undefined;
  /** The progress of the entries from the frozen memtable to the newest table, while they travel. */
  copied?: number | undefined;
}
let { now, heightRem = 16.2, hasLogs = true, followed, copied }: Props = $props();

/** A short label for each result of checking a memtable or table. */
const ANSWER_WORDS: Readonly<Record<Probe['answer'], string>> = {
  put: 'found',
  expiring: 'found',
  merge: 'an operand',
  delete: 'a tombstone',
  'range delete': 'range deleted',
  nothing: 'no entry',
};

/** The first two shelves are in memory. The shelves shrink to fit more than one table. */
const MEMORY_SHELVES = 2;
/** A lower shelf has room for only one line on a card. */
const TWO_LINES_REM = 4;
/** More columns than this fit on a phone only if each is as wide as its key needs. */
const EQUAL_COLUMNS_MAX = 6;
const EQUAL_KEY_MAX = 7;

const shelves = $derived(shelvesOf(now));
const isCrowded = $derived(heightRem / shelves.length < TWO_LINES_REM);
const columns = $derived(columnsOf(now));
const isDense = $derived(
  columns.length > EQUAL_COLUMNS_MAX || columns.some(({ length }) => length > EQUAL_KEY_MAX),
);
/** The left edge of each column and the right edge of the last, in units of `--column`. */
const edges = $derived([0, ...cumsum(columns, (key) => (isDense ? key.length + 4 : 1))]);
/** The older logs are drawn as one, because each restart adds another. */
const oldLogs = $derived(now.logs.slice(0, -1).filter(({ records }) => records.length > 0));
const cards = $derived(cardsOf(now));
const arrows = $derived(linksOf(cards));

function noteOf({ id, note }: Shelf): string {
  const { key, asked = [] } = now.lookup ?? {};
  const answer = asked.find(({ place }) => place === id)?.answer;
  if (answer) return `get ${key}: ${ANSWER_WORDS[answer]}`;
  return skippedBy(now).includes(id) ? `skipped: ${key} is out of range` : note;
}

const rowText = ({ key, end, value }: Row) =>
  `${key}${end ? ` up to ${end}` : ''} ${value ?? 'deleted'}`;
const describe = ({ name, rows }: Shelf) => `${name}: ${rows.map(rowText).join(', ') || 'empty'}.`;
const topOf = (shelf: number) =>
  `calc(${shelf} * var(--pitch) + ${shelf < MEMORY_SHELVES ? '0px' : 'var(--between)'})`;
/** Returns the total width of a range of columns, in units of `--column`. */
const widthOf = (from: number, to: number) => (edges[to] ?? 0) - (edges[from] ?? 0);
const at = (column: number, shelf: number) =>
  `translate(calc(${widthOf(0, column)} * var(--column)), ${topOf(shelf)})`;

/** The entries of the newest table travel one after another, in key order. */
function placeOf({ column, shelf, newest }: Card): string {
  if (copied === undefined || shelf !== MEMORY_SHELVES) return at(column, shelf);
  const { rows } = shelves[shelf] as Shelf;
  const part = Math.min(Math.max(copied * rows.length - rows.indexOf(newest), 0), 1);
  const top = `calc(${1 - part} * ${topOf(shelf - 1)} + ${part} * ${topOf(shelf)})`;
  return `translate(calc(${widthOf(0, column)} * var(--column)), ${top})`;
}
</script>

<!--
  The line of an arrow passes behind the headings, and its head is drawn in front of them. During a
  get, an arrow would look like the get's path, so none is drawn.
-->
{#snippet links(piece: 'line' | 'head')}
  {#each now.lookup ? [] : arrows as { column, from, to } (`${column} ${to}`)}
    <span
      class="link"
      data-piece={piece}
      style:--width={widthOf(column, column + 1)}
      style:transform={at(column, from)}
      style:height="calc({topOf(to)} - {topOf(from)} - var(--card))"
    ></span>
  {/each}
{/snippet}

<div
  class:scroller={isDense}
  {...isDense && SCROLLER}
  {@attach (scroller) => followAction(scroller, `.card[data-part="${followed}"]`)}
>
  <div
    class="shelves"
    class:dense={isDense}
    class:roomy={!isCrowded}
    role="img"
    aria-label={shelves.map(describe).join(' ')}
    style:--shelves={Math.max(shelves.length, MEMORY_SHELVES + 1)}
    style:--height="min({heightRem}rem, var(--stage-room, 100rem) - 4.25rem - var(--logs))"
    style:--logs={hasLogs ? '3rem' : '0.25rem'}
    style:--columns={widthOf(0, columns.length)}
  >
    <Medium kind="memory" isOff={now.isOff} />
    <Medium kind="disk" />
    {@render links('line')}
    {#each shelves as shelf, index (shelf.id)}
      {@const { id, name, concept } = shelf}
      <div class="shelf" data-moves style:transform={at(0, index)}>
        {#if concept && (!now.isOff || index >= MEMORY_SHELVES)}
          <Table {name} note={noteOf(shelf)} {concept} part={id.replace(' ', '-')}>
            <div class="room"></div>
          </Table>
        {:else if !now.isOff && arrows.length === 0}
          <p class="ui-note">No frozen memtable.</p>
        {/if}
      </div>
    {/each}
    {#if shelves.length === MEMORY_SHELVES}
      <p class="shelf ui-note" style:transform={at(0, MEMORY_SHELVES)}>No tables yet.</p>
    {/if}
    <div class="log">
      {#if hasLogs && oldLogs[0]}
        {@const count = oldLogs.flatMap(({ records }) => records).length}
        <Log
          name={oldLogs[1] ? `${oldLogs.length} older logs` : `Log ${oldLogs[0].number}`}
          part="old-log"
          records={[{ key: 'old', label: plural(count, 'write') }]}
        />
      {/if}
      {#each hasLogs ? now.logs.slice(-1) : [] as { number, records } (number)}
        <Log
          name="Log {number}"
          records={records.map((label, nth) => ({ key: `record-${number}-${nth}`, label }))}
        />
      {/each}
    </div>
    {@render links('head')}
    {#each cards as card (card.id)}
      {@const { key, value, end, sequence } = card.newest}
      <span
        class="card entry-card"
        class:tombstone={value === null}
        translate="no"
        data-moves={copied === undefined ? '' : undefined}
        data-part="entry-{sequence}"
        data-concept={shelves[card.shelf]?.concept}
        data-kind={end ? 'range' : value === null ? 'tombstone' : 'value'}
        data-hidden={card.isHidden ? '' : undefined}
        style:--hue={hueOf(key)}
        style:--width={widthOf(card.column, card.column + card.width)}
        style:transform={placeOf(card)}
      >
        {#if end}<span class="kind">range delete:</span>
          {key} up to {end}{:else if value === null && isCrowded && !isDense}deleted{:else}
          <b>{key}</b>
          <span>
            {value === null || card.older[0]?.value === null || isCrowded ? '' : '='}
            {#if card.older[0]?.value === null}<s class="tombstone">
                deleted
              </s>{:else if card.older[0]}<s>{card.older[0].value}</s>,{/if}
            {value ?? 'deleted'}
          </span>
        {/if}
      </span>
    {/each}
  </div>
</div>

<style>
.scroller {
  margin: -4px;
  padding: 4px;
  overflow: auto hidden;
}

.scroller > .shelves {
  min-width: calc(var(--columns) * 0.4rem + 24px);
}

/* The names stay in view while the keys scroll. */
.scroller :global(:is(.medium > p, .table > p) > b) {
  position: sticky;
  left: 0;
  z-index: 1;
}

.scroller .shelves :global([data-medium='disk'] > p) {
  position: sticky;
  left: 0;
}

.scroller :global(.table > p > b) {
  background: inherit;
}

/* The frames are empty. The shelves and cards lie on top of them, so that they can move across. */
.shelves {
  --pitch: max(2.7rem, var(--height) / var(--shelves));
  --heading: 1.75rem;
  --between: calc(var(--heading) + 0.75rem);
  /* The part of the pitch that the title bar and the gaps take. */
  --bar: 2.3rem;
  --card: max(1.1rem, var(--pitch) - var(--bar));
  --column: calc((100cqw - 24px) / var(--columns));
  container-type: inline-size;
  position: relative;
  display: grid;
  grid-template-rows:
    calc(var(--heading) + 2 * var(--pitch) + 0.25rem)
    calc(var(--heading) + (var(--shelves) - 2) * var(--pitch) + var(--logs));
  gap: 0.5rem;
}

.shelves:not(.roomy) {
  --bar: 1.75rem;

  & :global(.table > p) {
    line-height: 1;
  }

  & .card {
    flex-wrap: nowrap;
    align-items: center;
  }
}

.shelf,
.card,
.link,
.log {
  position: absolute;
}

.shelf {
  inset: var(--heading) 8px auto;
  text-wrap: nowrap;
}

.shelf.ui-note,
.shelf .ui-note {
  line-height: var(--pitch);
  text-align: center;
}

.shelves :global([data-medium='disk'] > p) {
  position: relative;
  z-index: 1;
  width: fit-content;
  background: var(--surface);
}

.room {
  height: calc(var(--pitch) - var(--bar));
}

.log {
  inset: auto 8px 8px;
  display: grid;
  grid-auto-flow: column;
  gap: 4px;
  text-wrap: nowrap;
}

/* If the records do not fit, the oldest are clipped. */
.log :global(ol) {
  flex-wrap: nowrap;
  justify-content: end;
  overflow: hidden;
}

.log :global(li) {
  flex: none;
}

.log :global(li:last-child) {
  margin-inline-end: auto;
}

.card {
  top: calc(var(--heading) + var(--pitch) - var(--card) - 0.55rem);
  left: 14px;
  display: flex;
  flex-wrap: wrap;
  gap: 0 0.3em;
  place-content: center;
  width: calc(var(--width) * var(--column) - 4px);
  height: var(--card);
  font-size: clamp(var(--text-min), 3.7cqw, var(--text-ui));
  line-height: 1;
}

.dense .card {
  font-size: var(--text-min);
}

.card[data-hidden] {
  filter: grayscale(1);
  text-decoration: line-through;
}

.card[data-kind='value'] s:not(.tombstone) {
  margin-inline-start: 0.25em;
}

.card s.tombstone {
  display: inline-block;
  padding: 3px 3px 1px;
  background: var(--ink-soft);
  border-radius: 0.6rem 0.6rem 0 0;
  color: var(--surface);
  font-size: var(--text-min);
  text-decoration: none;
}

.card[data-kind='range'] {
  z-index: 1;
  top: calc(var(--heading) + var(--pitch) - 1.3rem);
  height: 1rem;
  font-size: var(--text-min);
}

@container (width < 30rem) {
  .kind {
    display: none;
  }

  .roomy .card:not([data-kind='range']) {
    flex-flow: column nowrap;
    font-size: clamp(var(--text-min), var(--card) / 2.3, 3.7cqw);
    align-items: center;
  }
}

@container (width < 52rem) {
  /* The shape of a tombstone identifies it where the word does not fit. */
  .dense .card[data-kind='tombstone'] span {
    display: none;
  }
}

.link {
  top: calc(var(--heading) + var(--pitch) - 0.55rem);
  left: calc(12px + var(--width) * var(--column) * 0.85);
  width: 2px;
}

.link[data-piece='line'] {
  background: var(--ink);
}

.link[data-piece='head']::after {
  position: absolute;
  bottom: -6px;
  left: -5px;
  content: '';
  border: 6px solid transparent;
  border-top: 8px solid var(--ink);
}
</style>

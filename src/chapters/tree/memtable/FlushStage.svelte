<script lang="ts">
// The opening stage of the memtable figure. A flush moves entries down from memory to disk, and a
// get descends its key's column until it meets an entry (see shelves.ts).
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { ANSWER_WORDS } from './caption.ts';
import { isHidden } from './projection.ts';
import { DELETED_KEY as key, type memtable, noFlush, noRead, noWrite } from './scenario.ts';
import { cardsOf, columnsOf, linksOf, type Shelf, shelvesOf } from './shelves.ts';
import type { MemtableAction } from './world.ts';

let { player }: { player: PlayerOf<typeof memtable> } = $props();

/** Room for both memtables and two tables. The shelves shrink to fit more. */
const SHELVES_MIN = 4;

const now = $derived(player.state);
const shelves = $derived(shelvesOf(now));
/** Shrunken shelves have no room for the labels between the cards. */
const isCrowded = $derived(shelves.length > SHELVES_MIN + 1);
const columns = $derived(columnsOf(now));
const cards = $derived(cardsOf(now));
const probe = $derived(shelves.findIndex(({ id }) => id === now.lookup?.asked.at(-1)?.place));
const exists = $derived(
  shelves.some(({ rows }) =>
    rows.some((row) => row.key === key && row.value !== null && !isHidden(now, row)),
  ),
);
const buttons: readonly (readonly [MemtableAction, string | undefined])[] = $derived([
  [{ do: 'flush' }, noFlush(now)],
  [{ do: exists ? 'delete' : 'put', key }, noWrite(now)],
  [{ do: 'get', key }, noRead(now)],
]);

const describe = ({ name, rows }: Shelf) =>
  `${name}: ${rows.map((row) => `${row.key} ${row.value ?? 'deleted'}`).join(', ') || 'empty'}.`;
const at = (column: number, shelf: number) =>
  `translate(calc(${column} * var(--column)), calc(${shelf} * var(--pitch)))`;
</script>

<div
  class="shelves"
  role="img"
  aria-label={shelves.map(describe).join(' ')}
  style:--shelves={Math.max(shelves.length, SHELVES_MIN)}
  style:--columns={columns.length}
>
  {#if shelves.length === 2}
    <p class="disk" style:transform={at(0, 2)}>
      <b>Disk</b>No tables yet. A flush writes the first one.
    </p>
  {/if}
  {#each shelves as shelf, index (shelf.id)}
    {@const asked = now.lookup?.asked.find(({ place }) => place === shelf.id)}
    <p class="shelf" data-moves data-concept={shelf.concept} style:transform={at(0, index)}>
      <b>{shelf.name}</b>
      {#if asked}<b class="answer">
          get: {ANSWER_WORDS[asked.answer]}
        </b>{:else if !isCrowded || index < 3}<span>{shelf.note}</span>{/if}
    </p>
  {/each}
  {#each linksOf(cards) as { column, from, to }, index (`${column} ${to}`)}
    <span class="link" style:transform={at(column, from)} style:--drop={to - from}>
      {#if index === 0 && !isCrowded}<span>hides</span>{/if}
    </span>
  {/each}
  {#each cards as card (card.id)}
    {@const { value, end } = card.newest}
    <span
      class="card"
      translate="no"
      data-moves
      data-concept={shelves[card.shelf]?.concept}
      data-kind={end ? 'range' : value === null ? 'tombstone' : 'value'}
      data-hidden={card.isHidden ? '' : undefined}
      style:--width={card.width}
      style:transform={at(card.column, card.shelf)}
    >
      {#if end}range delete{:else}
        <b>{card.newest.key}</b>
        <span>
          {#if value === null}deleted{:else}= {#if card.older[0]?.value}<s>
                {card.older[0].value}
              </s>{/if}
            {value}{/if}
        </span>
      {/if}
    </span>
  {/each}
  {#if now.lookup}
    <span
      class="probe"
      data-moves
      style:transform={at(columns.indexOf(now.lookup.key), Math.max(probe, 0))}
    ></span>
  {/if}
</div>

<div class="buttons" role="group" aria-label="Actions">
  {#each buttons as [action, unavailable], position (position)}
    <button
      class="action"
      type="button"
      disabled={unavailable !== undefined}
      title={unavailable}
      onclick={() => player.act(action)}
    >
      {player.scenario.label(action)}
    </button>
  {/each}
</div>

<style>
.shelves {
  --height: 21rem;
  --pitch: calc(var(--height) / var(--shelves));
  --inset: 4px;
  --column: calc((100cqw - 2 * var(--inset)) / var(--columns));
  --label: min(1.5rem, var(--pitch) * 0.3);
  --card: max(1.75rem, var(--pitch) - var(--label) - 0.875rem);
  container-type: inline-size;
  position: relative;
  height: var(--height);
  line-height: 1.15;
}

.shelves > * {
  position: absolute;
  top: 0;
  left: 0;
  box-sizing: border-box;
  margin: 0;
}

.shelf {
  display: flex;
  justify-content: space-between;
  width: 100%;
  height: calc(var(--pitch) * 0.92);
  padding: 0 var(--space-2);
  background: var(--wash);
  border: var(--stroke) dashed var(--tone, var(--line));
  border-radius: var(--radius);
  font-size: var(--text-label);
  line-height: max(1em, var(--label) - 2px);
}

.shelf[data-concept='durable'] {
  border-style: solid;
}

.shelf span,
.shelf:not([data-concept]),
.disk {
  color: var(--ink-soft);
}

.answer {
  color: var(--ink);
}

.disk {
  display: grid;
  gap: var(--space-1);
  place-content: center;
  width: 100%;
  height: calc(var(--pitch) * 1.92);
  border: var(--stroke) solid var(--c-durable);
  border-radius: var(--radius);
  text-align: center;
}

.disk b {
  color: var(--c-durable);
}

.card,
.probe {
  top: var(--label);
  left: calc(var(--inset) + 2px);
  width: calc(var(--width, 1) * var(--column) - 4px);
  height: var(--card);
  border-radius: var(--radius);
}

.card {
  display: grid;
  place-content: center;
  background: var(--surface);
  border: var(--stroke) solid var(--tone);
  text-align: center;
  white-space: nowrap;
}

.card s {
  margin-inline: 0.15em;
}

.card[data-concept='durable'] {
  background: var(--tone);
  color: var(--on-solid);
}

.card[data-hidden] {
  background: var(--surface);
  border-color: var(--c-lost);
  color: var(--ink-soft);
  text-decoration: line-through;
}

.card:is([data-kind='tombstone'], [data-kind='range']) {
  background: var(--ink);
  border: 0;
  border-radius: 1.5rem 1.5rem 0 0;
  color: var(--surface);
}

.card[data-kind='range'] {
  z-index: 1;
  top: calc(var(--label) + var(--card) - 0.875rem);
  height: 1rem;
  font-size: var(--text-min);
}

.link {
  top: calc(var(--label) + var(--card));
  left: calc(var(--inset) + var(--column) * 0.8);
  height: calc(var(--drop) * var(--pitch) - var(--card));
  border-inline-start: 2px solid var(--ink);
}

.link::after {
  position: absolute;
  bottom: -6px;
  left: -7px;
  content: '';
  border: 6px solid transparent;
  border-top: 8px solid var(--ink);
}

.link span {
  position: absolute;
  bottom: 3px;
  left: 8px;
  font-size: var(--text-label);
  font-weight: 600;
}

.probe {
  outline: 3px solid var(--c-current);
  outline-offset: 1px;
}

.buttons {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-1);
}

@container figure (width < 40rem) {
  .shelves {
    --height: 19.5rem;
  }

  .card {
    font-size: var(--text-label);
  }

  .action {
    flex: auto;
    justify-content: center;
    padding-inline: var(--space-1);
  }
}
</style>

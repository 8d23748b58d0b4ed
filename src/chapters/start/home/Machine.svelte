<script lang="ts">
// The machine in the hero figure, with memory above and the on-disk log below. An order moves from
// its customer into the log, and from there into memory. Each order has two elements that stay in
// the DOM so that they can animate in both directions: its log record, and its memory entry, which
// is hidden behind the record while the order is not in memory.
import type { Concept } from '../../../kit/play/caption.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import {
  type CrashState,
  newestOrder,
  type OrderState,
  orderAt,
  type Place,
} from './projection.ts';
import { ORDERS } from './scenario.ts';

interface Props {
  state: CrashState;
  event: StoreFigureEvent | undefined;
}
let { state, event }: Props = $props();

const CONCEPTS: Record<Place, Concept> = {
  sent: 'volatile',
  volatile: 'volatile',
  durable: 'durable',
  lost: 'lost',
  torn: 'corrupt',
};
const slots = ORDERS.map((_, index) => index);

const powered = $derived(state.phase !== 'off');
const currentRecord = $derived(recordOf(event));
const currentEntry = $derived(
  event?.type === 'memtable.insert' ? new TextDecoder().decode(event.key) : undefined,
);
/** The log file names, each placed at the file's first record. */
const files = $derived(
  state.orders.flatMap(({ log }, index) =>
    log > 0 && state.orders.findIndex((other) => other.log === log) === index
      ? [{ log, index, name: `${String(log).padStart(6, '0')}.wal` }]
      : [],
  ),
);

function recordOf(now: StoreFigureEvent | undefined): OrderState | undefined {
  switch (now?.type) {
    case 'wal.append':
    case 'wal.replay.record':
    case 'wal.replay.bad':
      return orderAt(state, now.log, now.offset);
    case 'file.sync':
    case 'file.durable':
      return state.phase === 'running' ? newestOrder(state) : undefined;
    default:
      return undefined;
  }
}

/** Returns the text alternative for a record's box. */
function spoken(order: OrderState): string {
  const bytes = order.size > 0 ? `, ${order.size} bytes at ${order.offset}` : '';
  return `Record of order ${order.number}: ${order.place}${bytes}`;
}
</script>

<section
  class="machine"
  data-power={powered ? 'on' : 'off'}
  aria-label="Machine, {powered ? 'on' : 'without power'}"
>
  <div class="inside">
    <div class="memory">
      <p class="label"><b>Memory</b> <span>fast, but needs power</span></p>
      {#each slots as index (index)}<span class="hollow" style:--i={index}></span>{/each}
      {#if state.phase === 'off'}<p class="nothing">Erased by the power cut.</p>{/if}
      {#if state.phase === 'dark'}<p class="nothing">Empty after the restart.</p>{/if}
    </div>
    <div class="disk">
      <p class="label"><b>Disk</b> <span>an append-only log</span></p>
      {#each slots as index (index)}<span class="slot" style:--i={index}></span>{/each}
      {#each files as { log, index, name } (log)}<span class="file" style:--i={index}>
          {name}
        </span>{/each}
    </div>
    {#each state.orders as order, index (order.number)}
      <div
        class="shape record"
        data-moves
        data-place={order.place}
        data-concept={CONCEPTS[order.place]}
        data-nowhere={order.place === 'lost' && order.log === 0 ? '' : undefined}
        data-current={order === currentRecord ? '' : undefined}
        style:--i={index}
        title={spoken(order)}
      >
        <b>{order.number}</b><span class="sr-only">{spoken(order)}</span>
      </div>
      <div
        class="entry"
        data-moves
        data-there={order.inMemory}
        data-current={order.key === currentEntry ? '' : undefined}
        style:--i={index}
        aria-hidden={!order.inMemory}
      >
        <span class="field" data-field="key">
          <span class="word">order&nbsp;</span>{order.number}
        </span><span class="field" data-field="value">{order.value}</span>
      </div>
    {/each}
  </div>
</section>

<style>
.machine {
  --rows: 4;
  --row: 2.125rem;
  --memory: calc(2.25rem + var(--rows) * var(--row));
  --log-top: calc(var(--memory) + 3.25rem);
  --log: 2.75rem;
  position: relative;
  background: var(--surface);
  border: 2px solid var(--ink);
}

.inside {
  --pad: 0.75rem;
  --width: calc(100cqw - 2 * var(--pad));
  --slot: calc(var(--width) / 8);
  --cell: calc((var(--width) - 0.5rem) / 2);
  position: relative;
  height: calc(var(--log-top) + var(--log) + 2.25rem);
  container: machine / inline-size;
}

.label {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  height: 1.75rem;
  margin: 0;
  overflow: hidden;
  line-height: 1.75rem;
}

.label span {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.memory,
.disk {
  position: absolute;
  inset-inline: 0;
  padding: 0.125rem 0.75rem;
}

.memory {
  top: 0;
  height: var(--memory);
  border-bottom: var(--stroke) dashed var(--c-volatile);
  background: var(--c-volatile-wash);
  transition:
    background var(--motion-step) var(--motion-ease),
    color var(--motion-step) var(--motion-ease);
}

.disk {
  top: calc(var(--memory) + var(--stroke));
  bottom: 0;
  padding-top: 1rem;
  background: var(--surface);
}

/* Only the memory goes dark. These two colors are the same in both themes. */
[data-power='off'] .memory {
  background: #080c0a;
  color: #a8b5ac;
}

[data-power='off'] .memory .label span {
  color: inherit;
}

.nothing {
  position: absolute;
  inset: 1.75rem 0 0;
  display: grid;
  place-items: center;
  margin: 0;
  font-family: var(--font-prose);
  font-size: 1.25rem;
}

.hollow,
.slot,
.file,
.record,
.entry {
  position: absolute;
  top: 0;
  left: 0.75rem;
}

.hollow,
.entry {
  --column: round(down, var(--i) / 4, 1);
  --line: calc(var(--i) - 4 * var(--column));
  width: var(--cell);
  height: calc(var(--row) - 0.25rem);
}

.hollow {
  top: calc(1.875rem + var(--line) * var(--row));
  left: calc(0.75rem + var(--column) * (var(--cell) + 0.5rem));
  border-bottom: 1px solid color-mix(in srgb, var(--c-volatile) 28%, transparent);
}

[data-power='off'] .hollow {
  opacity: 0;
}

.slot {
  top: calc(var(--log-top) - var(--memory) - var(--stroke));
  left: calc(0.75rem + var(--i) * var(--slot));
  width: calc(var(--slot) - 4px);
  height: var(--log);
  background: var(--band);
}

.file {
  top: calc(var(--log-top) - var(--memory) + var(--log) + 0.125rem);
  left: calc(0.75rem + var(--i) * var(--slot));
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.record {
  z-index: 1;
  display: grid;
  place-items: center;
  width: calc(var(--slot) - 4px);
  height: var(--log);
  transform: translate(calc(var(--i) * var(--slot)), var(--log-top));
  font-family: var(--font-mono);
  font-size: var(--text-ui);
  transition-duration: 250ms;
}

.record[data-place='sent'] {
  transform: translate(-7.5rem, calc(0.75rem + var(--i) * 1.875rem));
}

.record[data-nowhere] {
  opacity: 0;
}

.record[data-concept='lost'] b {
  padding-inline: 0.4em;
  background: var(--surface);
  text-decoration: line-through;
}

.entry {
  z-index: 2;
  display: flex;
  gap: 2px;
  transform: translate(
    min(calc(var(--i) * var(--slot)), calc(var(--width) - var(--cell))),
    calc(var(--log-top) + 0.375rem)
  );
  opacity: 0;
  visibility: hidden;
  transition-duration: 250ms;
}

.entry[data-there='true'] {
  transform: translate(
    calc(var(--column) * (var(--cell) + 0.5rem)),
    calc(1.875rem + var(--line) * var(--row))
  );
  opacity: 1;
  visibility: visible;
}

.entry[data-current] {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.entry .field {
  display: flex;
  align-items: center;
  height: 100%;
  padding-inline: 0.6em;
  font-size: var(--text-label);
  border-radius: 0;
}

.entry .field:last-child {
  flex: 1;
  min-width: 0;
  overflow: hidden;
}

@container figure (width < 52rem) {
  .record[data-place='sent'] {
    transform: translate(calc(var(--i) * var(--slot)), -3.25rem);
  }
}

@container machine (width < 26rem) {
  .entry .field {
    padding-inline: 0.4em;
    font-size: var(--text-min);
  }

  .word {
    position: absolute;
    clip-path: inset(50%);
  }

  .label {
    white-space: nowrap;
  }
}
</style>

<script lang="ts">
// Ann's and Bob's transactions, and the table that they share. A frame is a range that Ann read.
import Laptop from '../../../../kit/draw/Laptop.svelte';
import IndexedTable from '../../../../systems/sql/draw/IndexedTable.svelte';
import { covers, stretchesOf } from '../../../../systems/sql/draw/key-strip.ts';
import type { Row, RowListData } from '../../../../systems/sql/draw/row-list.ts';
import Statement from '../../../../systems/sql/draw/Statement.svelte';
import {
  bare,
  idOf,
  keysRead,
  rangesIn,
  readsIn,
  type ShownKey,
} from '../../../../systems/sql/events.ts';
import { orderRows } from '../../../../systems/sql/shop.ts';
import type { RacePlayer } from './scenario.ts';
import { overlaps } from './state.ts';
import { INDEX, SHOP } from './world.ts';

interface Props {
  player: RacePlayer;
  /** The table's columns to show after the ID. */
  columns: readonly string[];
  /** The largest number of keys in the table or the index. */
  slots: number;
}
let { player, columns, slots }: Props = $props();

const PEOPLE = ['Ann', 'Bob'] as const;
const TONES = { open: undefined, committed: 'success', aborted: 'trouble' } as const;
const STORED_COLUMNS = ['customer', 'status', 'day', 'total'];
const ORDERS = orderRows(SHOP);

// The first event loads the table, which the drawing needs at every position.
const now = $derived(player.stateAt(Math.max(player.cursor, 1)));
const conflicts = $derived(now.Ann.outcome === 'aborted' ? overlaps(now) : []);
/** An abort discards the transaction's writes. */
const writes = $derived(
  PEOPLE.filter((who) => now[who].outcome !== 'aborted').flatMap((who) =>
    now[who].writes.map((write) => ({ ...write, who })),
  ),
);

function rowOf(key: ShownKey, isRead: boolean, isEntry: boolean): Row {
  const id = idOf(key);
  const write = writes.findLast((one) => one.key.hex === key.hex);
  const stored = write?.stored.length ? write.stored.map(bare) : ORDERS[id - 1]?.slice(1);
  const cells = columns.map((name) => stored?.[STORED_COLUMNS.indexOf(name)] ?? '');
  const isDeleted = write !== undefined && write.kind !== 'put';
  const values = isEntry ? key.values.map(bare) : [id, ...(isDeleted ? ['deleted', ''] : cells)];
  // A new entry can lie in a range that Ann read, but her scan did not return it.
  const isFollowed = isRead && write?.kind !== 'put';
  const row = { key: key.hex, id, cells: [...values, write?.who ?? ''], isFollowed };
  if (conflicts.some((one) => one.key.hex === key.hex)) return { ...row, state: 'conflict' };
  if (write === undefined) return { ...row, state: isRead ? 'read' : undefined };
  if (now[write.who].outcome === 'open') return { ...row, concept: 'volatile' };
  return { ...row, concept: write.kind === 'put' ? 'committed' : 'lost' };
}

function listOf(keys: readonly ShownKey[], names: readonly string[], index?: string): RowListData {
  const frames = stretchesOf(keys, rangesIn(now.Ann.reads, 'orders', index));
  const count = keysRead(readsIn(now.Ann.reads, 'orders', index));
  // An index entry that Ann added does not outlive her abort.
  const isKept = (key: ShownKey) =>
    now.Ann.outcome !== 'aborted' ||
    !index ||
    !now.Ann.writes.some((write) => write.kind === 'put' && write.key.hex === key.hex);
  return {
    name: index ? 'Index' : 'Table orders',
    note: count > 0 ? `(Ann read ${count})` : undefined,
    part: index ? 'index' : 'table',
    columns: [...names, 'writer'],
    rows: keys.map((key, position) => ({
      ...rowOf(key, covers(frames, position), index !== undefined),
      ...(!isKept(key) && { concept: 'lost' as const, state: undefined, isFollowed: false }),
    })),
    slots,
    frames,
  };
}

const textOf = (statements: readonly string[]) =>
  statements.join(';\n').replace(/ (?=SET|WHERE|AND|VALUES)/g, '\n');

const indexed = $derived(now.race.columns.map((name) => name.replace('_id', '')));
</script>

<div class="stage" style:--slots={slots}>
  <div class="people">
    {#each PEOPLE as who (who)}
      {const { outcome, reads, writes } = $derived(now[who])}
      <Laptop
        name={who}
        part={who}
        call="transaction"
        stage={reads.length + writes.length > 0 ? outcome : 'not started'}
        tone={TONES[outcome]}
      />
      <Statement text={textOf(now.race.statements[who])} />
    {/each}
  </div>
  <IndexedTable
    table={listOf(now.rows, ['id', ...columns])}
    indexes={[indexed.length > 0 ? listOf(now.entries, [...indexed, 'id'], INDEX) : undefined]}
    --absent-width="24"
  />
</div>

<style>
.stage,
.people {
  --list-height: calc(var(--slots) * 1.0625rem);
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
}

.people {
  grid-template-columns: 5.25rem minmax(0, 1fr);
  grid-auto-rows: minmax(3.875rem, auto);
  align-content: center;
}

@container figure (width >= 40rem) {
  .stage {
    --list-height: min(var(--slots) * 1.5rem, var(--stage-room, 100rem) - 4.75rem);
    grid-template-columns: minmax(13.5rem, 1fr) minmax(0, 2fr);
    gap: var(--space-3);
  }

  .people {
    grid-template: repeat(2, 3.875rem auto) / minmax(0, 1fr);
  }
}
</style>

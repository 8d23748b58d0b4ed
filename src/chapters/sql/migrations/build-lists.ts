// The table, its half-built index and the latest update, as the figure draws them.

import type { Row, RowListData } from '../../../systems/sql/draw/row-list.ts';
import { BATCH_ROWS, type BuildState, SHOP } from './build-world.ts';

export function tableOf({ orders, batch, batchIs }: BuildState): RowListData {
  const rows = orders.map(({ id, total }): Row => {
    const isRead = batchIs === 'open' && batch.includes(id);
    return {
      key: String(id),
      id,
      cells: [id, `$${total}`],
      state: isRead ? 'read' : undefined,
      part: `order-${id}${isRead ? ' read' : ''}`,
      action: { do: isRead ? 'race' : 'update', id },
    };
  });
  const columns = ['id', 'total'];
  return { name: 'Table orders', part: 'table', columns, rows, slots: SHOP.orders };
}

/** Returns the latest update. `stateRead` is the index state that an uncommitted writer has read. */
export function updateOf({ writer, slowWrite, orders, state }: BuildState) {
  if (writer === undefined) return undefined;
  const uncommitted = writer.is === 'committed' ? undefined : slowWrite;
  const total = (uncommitted ?? orders[writer.id - 1])?.total;
  // Only the commit finds out that the definition has changed.
  const isStale = writer.is === 'aborted' && slowWrite?.state !== state;
  return { ...writer, total, stateRead: uncommitted?.state, isStale };
}

export function indexOf(now: BuildState): RowListData | undefined {
  if (now.state === 'absent') return undefined;
  const committed = now.orders.flatMap(({ id, entries }) =>
    entries.map((total) => entryOf(now, id, total, true)),
  );
  const uncommitted = (now.batchIs && now.batchIs !== 'committed' ? now.batch : [])
    .map((id, place) => entryOf(now, id, now.batchTotals[place] as number, false))
    .filter(({ key }) => !committed.some((entry) => entry.key === key));
  return {
    name: 'Index',
    note: `${committed.length} of ${SHOP.orders} entries`,
    part: 'index',
    columns: ['total', 'id', 'in batch'],
    rows: [...committed, ...uncommitted].sort((a, b) => a.total - b.total || a.id - b.id),
    slots: SHOP.orders + BATCH_ROWS,
  };
}

function entryOf(
  now: BuildState,
  id: number,
  total: number,
  isCommitted: boolean,
): Row & { id: number; total: number } {
  const entry = { key: `${total} ${id}`, id, total, cells: [`$${total}`, id] };
  if (isCommitted) {
    const isNew = now.batchIs === 'committed' && now.batch.includes(id);
    const part = `order-${id}${isNew ? ' batch' : ''}`;
    return { ...entry, part, isFollowed: id === now.writer?.id };
  }
  const isOpen = now.batchIs === 'open';
  const marked = (mark: string) => ({
    ...entry,
    cells: [...entry.cells, mark],
    part: `batch ${mark}`,
    isFollowed: isOpen,
  });
  if (!isOpen) return { ...marked(now.batchIs ?? ''), concept: 'lost' };
  return total === now.orders[id - 1]?.total
    ? { ...marked('pending'), concept: 'volatile' }
    : { ...marked('stale'), state: 'conflict' };
}

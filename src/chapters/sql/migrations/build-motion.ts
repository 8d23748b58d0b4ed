// The index build figure while an event plays. Totals travel in turn along the arrows: to the index
// when a writer or a batch makes entries, and back to the rows when a commit checks a batch's reads.

import { ramp } from '../../../kit/draw/ramp.ts';
import { fractionOf } from '../../../systems/sql/draw/row-list.ts';
import { indexOf } from './build-lists.ts';
import { type BuildEvent, type BuildState, SHOP } from './build-world.ts';

type Leg = { readonly before: BuildState; readonly progress: number };

/** `sent` is the progress of the writer's total. `flight.x` is 0 beside the rows, 1 at the entry. */
export function during(after: BuildState, event?: BuildEvent, leg?: Leg) {
  const { before, progress } = leg ?? { before: after, progress: 1 };
  const isCheck = event?.type === 'batch.commit' || event?.type === 'batch.abort';
  const written = event?.type === 'writer.commit' ? [event.id] : undefined;
  const ids = written ?? (isCheck || event?.type === 'batch.read' ? after.batch : []);
  const isSent = !written || before.writer?.is === 'pending';
  const start = isSent ? 0 : after.state === 'absent' ? 0.75 : 0.3;
  if (progress < start) return { now: before, index: indexOf(before), sent: progress / start };
  const turn = ramp(progress, [start, 0.75]) * ids.length;
  const now = isCheck && turn < ids.length ? before : after;
  const index = indexOf(now);
  const totals = isCheck ? now.batchTotals : ids.map((id) => now.orders[id - 1]?.total);
  const [key, ...later] = ids.map((id, at) => `${totals[at]} ${id}`).slice(Math.floor(turn));
  const place = index?.rows.findIndex((row) => row.key === key) ?? -1;
  if (!index || place < 0)
    return { now, index, sent: event?.type === 'writer.start' ? progress : 1 };
  // An entry is blank while its total is in flight, and a new one also before that.
  const rows = index.rows.map((row) =>
    row.key === key || (!isCheck && row.concept && later.includes(row.key))
      ? { ...row, cells: [] }
      : row,
  );
  const { id, cells } = index.rows[place]!;
  const [from, to] = [(Number(id) - 0.5) / SHOP.orders, fractionOf(index, place + 0.5)];
  const part = isCheck ? 1 - (turn % 1) : turn % 1;
  const y = from + (to - from) * ramp(part, [0.15, 0.45]);
  const flight = { total: cells[0], x: ramp(part, [0.45, 1]), y };
  return { now, index: { ...index, rows }, flight };
}

// The index build figure while an event plays. Totals travel between the rows and their entries:
// outward when a writer or a batch makes the entries, and back when a commit checks the batch's reads.

import { ramp } from '../../../kit/draw/ramp.ts';
import { fractionOf } from '../../../kit/draw/sql/row-list.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { indexOf, tableOf } from './build-lists.ts';
import type { BuildState } from './build-world.ts';

/** `sent` is the progress of the writer's total. `x` is 1 at a row, and -1 at an entry. */
export function sceneOf({ state, leg, entry }: AnyPlayer) {
  const { before, progress }: { before: BuildState; progress: number } = leg ?? {
    before: state,
    progress: 1,
  };
  const type: string = leg ? entry?.event.type : '';
  const [isWrite, isCheck] = [type === 'writer.commit', /batch.(commit|abort)/.test(type)];
  const ids: number[] = isWrite ? [state.writer.id] : type.startsWith('batch') ? state.batch : [];
  const turn = ramp(progress, [isWrite ? 0.3 : 0, 0.8]) * ids.length;
  const isSending = isWrite && turn === 0;
  const now: BuildState = isSending || (isCheck && turn < ids.length) ? before : state;
  const sent = isSending && before.writer?.is !== 'pending' ? progress / 0.3 : 1;
  const [table, index] = [tableOf(now), indexOf(now)];
  const scene = { now, table, index, sent: type === 'writer.start' ? progress : sent };
  const totalOf = (id: number, at: number) =>
    isCheck ? now.batchTotals[at] : now.orders[id - 1]?.total;
  const ahead = ids.map((id, at) => `${totalOf(id, at)} ${id}`).slice(Math.floor(turn));
  const place = index?.rows.findIndex(({ key }) => key === ahead[0]) ?? -1;
  if (!index || place < 0) return scene;
  // The place of a new entry is blank until its total arrives.
  const blanks = ahead.filter(
    (key) => !indexOf(before)?.rows.some((row) => row.key === key && row.concept !== 'lost'),
  );
  const rows = index.rows.map((row) =>
    blanks.includes(row.key) ? { ...row, id: undefined, cells: [] } : row,
  );
  const { id, cells } = index.rows[place]!;
  const [from, to] = [fractionOf(table, Number(id) - 0.5), fractionOf(index, place + 0.5)];
  const part = isCheck ? 1 - (turn % 1) : turn % 1;
  const x = 1 - ramp(part, [0, 0.3]) - ramp(part, [0.55, 1]);
  const flight = { total: cells[0], x, y: from + (to - from) * ramp(part, [0.3, 0.55]) };
  return { ...scene, index: { ...index, rows }, flight };
}

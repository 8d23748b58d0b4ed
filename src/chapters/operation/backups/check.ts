// The exercise's check: the repaired table must equal that of a run without the mistake.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { bare } from '../../../systems/sql/events.ts';
import { Trial } from '../../../systems/sql/trial.ts';
import { BUSY_DAY, CREATE_ORDERS, insert, type Order } from './days.ts';
import { changedIds, type ShopView, statusIn } from './view.ts';

function ordersWithoutMistake(): Order[] {
  const { orders, before, after } = BUSY_DAY;
  const statements = [...before, ...after].map(([, text]) => text);
  const trial = new Trial([CREATE_ORDERS, insert(...orders), ...statements]);
  const { rows } = trial.query('SELECT id, status FROM orders').result;
  trial.store.close();
  return rows.map(([id, status]) => ({ id: Number(id), status: bare(status) }));
}

export function checkRepair({ state }: { state: ShopView }): Verdict {
  if (!state.isRepaired) return undecided('Copy rows back to see the result.');
  const [actual = []] = state.replicas;
  const expected = ordersWithoutMistake();
  const [id] = changedIds(expected, actual);
  if (id === undefined)
    return correct(`All ${actual.length} orders are as they would be without the mistake.`);
  const [status, due] = [statusIn(actual, id), statusIn(expected, id)];
  if (!status) return incorrect(`Order ${id} is still missing.`);
  if (!due) return incorrect(`Order ${id} is back, although it was deleted on purpose.`);
  const { time } = state.log.find(({ verb, ids }) => verb === 'update' && ids.includes(id)) ?? {};
  return incorrect(`Order ${id} is ${status} again, so its update to ${due} at ${time} is lost.`);
}

// Judges a design of the table by what PostgreSQL reported for it.

import recorded from '../../../../content/recorded/vacuum/designs.json' with { type: 'json' };
import type { Verdict } from '../../../kit/exercise/check.ts';
import { grouped } from '../../../kit/text/format.ts';
import { type Cost, DESIGNS, type Design, keyOf } from './designs.ts';

export const START: Design = { fillfactor: 100, indexed: ['email', 'last_seen'] };

export function costOf(design: Design): Cost {
  const cost = (recorded.costs as Record<string, Cost>)[keyOf(design)];
  if (!cost) throw new Error(`"${keyOf(design)}" has not been recorded; use npm run record`);
  return cost;
}

const meetsGoals = ({ isLoginIndexed, heapOnly, updates }: Cost): boolean =>
  isLoginIndexed && heapOnly === updates;

/** The design with the smallest table among those that meet both goals. */
export const BEST: Design = DESIGNS.filter((design) => meetsGoals(costOf(design))).reduce((a, b) =>
  costOf(b).pages < costOf(a).pages ? b : a,
);

export function checkDesign(design: Design): Verdict {
  const { pages, updates, heapOnly, indexEntries, walBytes, isLoginIndexed } = costOf(design);
  const wrong = (message: string): Verdict => ({ verdict: 'wrong', message });
  const wal = `${grouped(walBytes)} bytes of WAL`;
  if (!isLoginIndexed) return wrong(`Each login now scans all ${pages} pages of the table.`);
  if (heapOnly < updates)
    return wrong(
      `${grouped(heapOnly)} of ${grouped(updates)} updates were heap-only. The job wrote ${grouped(indexEntries)} index entries and ${wal}.`,
    );
  if (pages > costOf(BEST).pages)
    return wrong(
      `Every update was heap-only, but the table has ${pages} pages, and fewer suffice.`,
    );
  return {
    verdict: 'right',
    message: `Every update was heap-only, in a table of ${pages} pages. The job wrote ${wal} instead of ${grouped(costOf(START).walBytes)}.`,
  };
}

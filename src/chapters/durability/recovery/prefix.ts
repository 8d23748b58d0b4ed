// Groups the writes into labeled ranges, before a power cut and after recovery.

import { type Outcome, stateAfter } from './outcome.ts';
import { type CrashState, durableCount, livingWrites } from './projection.ts';

/** The writes from index `from` up to, but not including, `to`. */
export interface WriteRange {
  readonly from: number;
  readonly to: number;
  readonly kind: 'guaranteed' | 'synced' | 'volatile' | 'table' | 'log' | 'lost';
}

const isNonEmpty = ({ from, to }: WriteRange) => from < to;

/** Splits the submitted writes by whether they were durable, and whether the client knew it. */
export function rangesBefore({ asked, promised }: Outcome, before: CrashState): WriteRange[] {
  const durable = Math.max(promised, durableCount(before));
  const ranges: WriteRange[] = [
    { from: 0, to: promised, kind: 'guaranteed' },
    { from: promised, to: durable, kind: 'synced' },
    { from: durable, to: asked, kind: 'volatile' },
  ];
  return ranges.filter(isNonEmpty);
}

/** Splits the submitted writes by where recovery found them. */
export function rangesAfter(outcome: Outcome, before: CrashState): WriteRange[] {
  const { asked, survived } = outcome;
  if (survived === undefined) return [];
  const { store, tableWrites } = stateAfter(before, outcome);
  const flushed = tableWrites
    .filter(({ table }) => store.tables.some(({ number, live }) => live && number === table))
    .flatMap(({ writes }) => writes);
  const recovered = livingWrites(before).slice(0, survived);
  const inTables = recovered.findLastIndex(({ id }) => flushed.includes(id)) + 1;
  const ranges: WriteRange[] = [
    { from: 0, to: inTables, kind: 'table' },
    { from: inTables, to: survived, kind: 'log' },
    { from: survived, to: asked, kind: 'lost' },
  ];
  return ranges.filter(isNonEmpty);
}

// Numbers quoted on the page, from its own run and from the recorded benchmark.

import { madeBy } from '../../../kit/exercise/history.ts';
import { results } from '../../../labs/benchmarks/data.ts';
import type { PieceId } from './pieces.ts';
import { onePut, timeText } from './scenario.ts';

const { state } = madeBy(onePut, onePut.script);

export const TIMES = Object.fromEntries(
  Object.entries(state.began).map(([piece, ticks]) => [piece, timeText(ticks)]),
) as Readonly<Record<PieceId, string>>;

const inserts = results.micro.find(({ name }) => name.startsWith('sorted inserts'));
const thousandPerSecond = inserts?.rows.find(({ name }) => name.startsWith('memtable'))?.value ?? 0;

/** Microseconds per memtable insert. */
export const INSERT_US = 1_000 / thousandPerSecond;

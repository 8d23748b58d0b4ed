// Repeats a run to look up the reader's lines. Capturing a stack is slow, so this is done only
// for the moves that a replay shows or an explanation marks.

import type { Program } from '../../../../tools/runner/harness.ts';
import type { Run } from '../../sim/moves.ts';
import { type Detail, Recorder, type Recording } from './recorder.ts';

/** Returns the recordings of the moves with the given indexes. */
export function traceMoves(
  program: Program,
  { options, moves }: Run,
  indexes: ReadonlySet<number>,
  detail: Detail,
): Map<number, Recording> {
  const recorder = new Recorder(program, options);
  const traced = new Map<number, Recording>();
  for (const [index, move] of moves.entries()) {
    if (traced.size === indexes.size) break;
    if (indexes.has(index)) traced.set(index, recorder.apply(move, detail));
    else recorder.apply(move, 'events');
  }
  return traced;
}

// Checks for the log bytes exercises. Each requires a particular recovery outcome for the log that
// the reader has edited.

import type { RecoveryMode } from '../../../../engine/index.ts';
import type { Verdict } from '../../../exercise/check.ts';
import type { HistoryResult } from '../../../exercise/history.ts';
import { keptWrites } from './outcome.ts';
import { type CaseState, caseOf, type LogBytesState, logOf } from './projection.ts';
import type { LogAction, LogEvent } from './world.ts';

type Made = HistoryResult<LogAction, LogBytesState, LogEvent>;

interface Outcome {
  readonly each: CaseState;
  /** The number of original writes that were recovered, out of `all`. */
  readonly kept: number;
  readonly all: number;
}

function outcome(state: LogBytesState, mode: RecoveryMode): Outcome {
  const each = caseOf(state, mode);
  const log = logOf(state, each.sync);
  return { each, kept: keptWrites(each, log), all: log.records.length };
}

const wrong = (say: string): Verdict => ({ verdict: 'wrong', say });
const open = (say: string): Verdict => ({ verdict: 'open', say });

/** Returns a verdict unless the log has all five writes and 1 to `bytesMax` changed bytes. */
function tooEarly({ state, error }: Made, bytesMax = Number.POSITIVE_INFINITY) {
  if (error !== undefined) return open(`The run stopped: ${error.message}`);
  const { records, bytes, written } = logOf(state, 'full');
  if (records.length < 5) return open('Not all five writes are in this log.');
  const longer = bytes.length > written.length ? bytes : written;
  const changed = longer.reduce((sum, _, at) => sum + (bytes[at] === written[at] ? 0 : 1), 0);
  if (changed === 0) return open('The log is as it was written. Change a byte.');
  if (changed <= bytesMax) return undefined;
  return wrong(`${changed} bytes are changed, and one has to do. Put every byte back first.`);
}

/** Passes if the default mode fails to open but 'skip-corrupt' recovers every write. */
export function losesNothing(made: Made): Verdict {
  const early = tooEarly(made, 1);
  if (early !== undefined) return early;
  const usual = outcome(made.state, 'tolerate-torn-tail');
  const skip = outcome(made.state, 'skip-corrupt');
  if (usual.each.phase === 'opened')
    return wrong(`The default mode opens, with ${usual.kept} of ${usual.all} writes.`);
  if (skip.kept < skip.all)
    return wrong(`skip-corrupt gives back ${skip.kept} of ${skip.all} writes: a record is hit.`);
  const cautious = outcome(made.state, 'point-in-time');
  const say = `The default mode refuses, skip-corrupt gives back all ${skip.kept}, and point-in-time ${cautious.kept === 0 ? 'none' : cautious.kept}. No record was hit, only what opens the file.`;
  return { verdict: 'right', say };
}

/** Passes if 'skip-corrupt' loses exactly one write and so resurrects a deleted key. */
export function raisesTheDead(made: Made): Verdict {
  const early = tooEarly(made, 1);
  if (early !== undefined) return early;
  const usual = outcome(made.state, 'tolerate-torn-tail');
  const skip = outcome(made.state, 'skip-corrupt');
  if (usual.each.phase === 'opened')
    return wrong(`The default mode opens, with ${usual.kept} of ${usual.all} writes.`);
  if (skip.kept !== skip.all - 1)
    return wrong(`skip-corrupt loses ${skip.all - skip.kept} writes, not one.`);
  if (!skip.each.entries.some(([key]) => key === 'eel'))
    return wrong(`skip-corrupt loses one write, but eel is still deleted.`);
  return {
    verdict: 'right',
    say: 'Only the delete is lost, and eel is back. The store was never in this state: that is why the default mode would rather refuse.',
  };
}

/** Passes if the default mode opens without the last two writes and the file size is unchanged. */
export function losesTheLastTwo(made: Made): Verdict {
  const early = tooEarly(made);
  if (early !== undefined) return early;
  const { each, kept, all } = outcome(made.state, 'tolerate-torn-tail');
  const { bytes, written } = logOf(made.state, 'full');
  if (each.phase === 'refused')
    return wrong(
      `The default mode refuses: a record after byte ${each.bad[0]?.offset} still says that what was there had been durable.`,
    );
  if (kept !== all - 2) return wrong(`The default mode opens with ${kept} of ${all} writes.`);
  if (bytes.length !== written.length)
    return wrong(
      `Three writes come back, but the file has ${bytes.length} bytes and had ${written.length}. Do it without cutting or adding.`,
    );
  return {
    verdict: 'right',
    say: `Two durable writes are gone, and the store opens without an error: record 5, which said that they were durable, is damaged, too.`,
  };
}

/** Actions that pass each check. The offsets refer to the script's log. */
export const SOLUTIONS = {
  losesNothing: [{ do: 'set', offset: 24, value: 1 }],
  raisesTheDead: [{ do: 'set', offset: 208, value: 0x6d }],
  losesTheLastTwo: [
    { do: 'set', offset: 208, value: 0x6d },
    { do: 'set', offset: 224, value: 1 },
  ],
} as const satisfies Record<string, readonly LogAction[]>;

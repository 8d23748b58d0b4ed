// Points in the transfer that the page links to, found by running it.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { crashTransfer } from './crash-scenario.ts';
import type { CrashAction } from './crash-world.ts';
import type { TransferStep } from './recorder.ts';

const { entries } = resultOfRun(crashTransfer, crashTransfer.script);

function momentAfter(type: TransferStep['type']): {
  actions: readonly CrashAction[];
  cursor: number;
} {
  const cursor = entries.findIndex(({ event }) => event.type === type) + 1;
  return { actions: crashTransfer.script, cursor };
}

/** The transfer has committed, and no storage server has received it. */
export const committed = momentAfter('transfer.commit');
/** The writes are on their way to the storage servers. */
export const delivering = momentAfter('transfer.deliver');

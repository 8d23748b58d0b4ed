// Numbers and cue actions for the recovery page, computed at build time by running the scenarios.

import { actionsAt, run, scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import type { LsmAction, LsmEvent } from '../../../systems/store/lsm/world.ts';
import type { Survival } from '../../../systems/store/world.ts';
import { flushCrash } from './flush-scenario.ts';
import { CUT, crashAnywhere, recoverySteps, TORN } from './scenario.ts';
import type { CrashAction } from './world.ts';

const { entries } = run(crashAnywhere, scriptOf(crashAnywhere));

/** The number of crash points that the long tier tries. A unit test keeps it current. */
export const CRASH_POINTS = '10,000';

/** Returns a cue that cuts the power at `cursor`, and plays the recovery. */
export function crashWith(survive: Survival, { lies = false, cursor = Infinity } = {}) {
  const actions = crashAnywhere.script.with(0, { do: 'disk', lies });
  const whole = run(crashAnywhere, { ...scriptOf(crashAnywhere), actions });
  return { of: crashAnywhere, given: actionsAt(whole, cursor, CUT), play: { ...TORN, survive } };
}

/** The cursor at which write 6 is in the log, but has not been acknowledged. */
export const SIXTH_LOGGED = entries.findLastIndex(({ event }) => event.type === 'wal.append') + 1;

export const NEXT_WRITE: CrashAction = { do: 'write', operations: [['flo', '60']], sync: 'full' };

const restart = run(recoverySteps, scriptOf(recoverySteps));
const firstInsert = restart.entries
  .slice(restart.spans.at(-1)?.first)
  .findIndex(({ event }) => event.type === 'memtable.insert');

/** A recovery that loses power after it has replayed one write, and a second attempt. */
export const INTERRUPTED_RECOVERY = [TORN, { do: 'cut', after: firstInsert + 1 }, TORN];

const flush = run(flushCrash, scriptOf(flushCrash));
const flushEvents = flush.entries.slice(flush.spans.at(-1)?.first).map(({ event }) => event);

/** Returns a flush that is cut after its last event of this type and kind of file, and a restart. */
function cutAfter(type: string, extension = ''): LsmAction[] {
  const isOnFile = (event: LsmEvent) => !('file' in event) || event.file.endsWith(extension);
  const after = flushEvents.findLastIndex((event) => event.type === type && isOnFile(event)) + 1;
  return [{ do: 'flush' }, { do: 'cut', after }, { do: 'restart' }];
}

export const CUT_AFTER = {
  tableWritten: cutAfter('file.append', '.sst'),
  tableSynced: cutAfter('directory.durable'),
  editAppended: cutAfter('file.append', '.man'),
  editDurable: cutAfter('manifest.edit'),
  logDeleted: cutAfter('file.delete', '.wal'),
} as const;

/** The run that answers the prediction. */
export const IGNORED_LOG_LINK = linkToRun(flushCrash.id, {
  ...flush.history,
  actions: [...flushCrash.script.slice(0, -1), ...CUT_AFTER.editDurable],
});

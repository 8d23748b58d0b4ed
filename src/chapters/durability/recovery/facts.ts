// Numbers and link targets for the recovery page, computed at build time by running the scenarios.

import { run, scriptOf } from '../../../kit/play/history.ts';
import type { LsmEvent } from '../../../kit/worlds/lsm/world.ts';
import { flushCrash } from './flush-scenario.ts';
import { crashAnywhere, recoverySteps } from './scenario.ts';
import type { CrashAction } from './world.ts';

const { entries } = run(crashAnywhere, scriptOf(crashAnywhere));

/** The number of crash points in the script, including the one before the first event. */
export const POSITIONS = entries.length + 1;
export const WRITES = entries.filter(({ event }) => event.type === 'client.write').length;

/** The number of crash points that the long tier tries. A unit test keeps it current. */
export const CRASH_POINTS = '10,000';

const flushEvents = run(flushCrash, scriptOf(flushCrash)).entries.map(({ event }) => event);

/** Returns the cursor just after the flush figure's last event of this type on this kind of file. */
function after(type: string, extension = ''): number {
  const isOnFile = (event: LsmEvent) => !('file' in event) || event.file.endsWith(extension);
  return flushEvents.findLastIndex((event) => event.type === type && isOnFile(event)) + 1;
}

/** The cursor at each step of the flush, in order. */
export const FLUSH = {
  tableWritten: after('file.append', '.sst'),
  tableSynced: after('directory.durable'),
  editAppended: after('file.append', '.man'),
  editDurable: after('manifest.edit'),
  logDeleted: after('file.delete', '.wal'),
} as const;

/** A write that is acknowledged as written and then lost by a disk that keeps no unsynced data. */
export const ACKNOWLEDGED_WRITTEN = {
  actions: [
    { do: 'disk', keeps: 'nothing', roll: 0, lies: false },
    ...crashAnywhere.script.slice(1),
  ] as readonly CrashAction[],
  cursor: crashAnywhere.poster?.(entries) ?? 0,
};

/** A write that is logged but not yet acknowledged, on a disk that keeps all unsynced data. */
export const UNACKNOWLEDGED = {
  actions: [
    { do: 'disk', keeps: 'everything', roll: 0, lies: false },
    ...crashAnywhere.script.slice(1),
  ] as readonly CrashAction[],
  cursor: ACKNOWLEDGED_WRITTEN.cursor - 2,
};

/** The complete script on a lying disk. */
export const LIED_TO: readonly CrashAction[] = [
  { do: 'disk', keeps: 'nothing', roll: 0, lies: true },
  ...crashAnywhere.script.slice(1),
];

/** One more write after a torn tail, and a third recovery. */
export const WRITE_AFTER_TORN_TAIL: readonly CrashAction[] = [
  ...recoverySteps.script,
  { do: 'write', operations: [['flo', '60']], sync: 'full' },
  { do: 'cut' },
  { do: 'restart', survive: 'nothing' },
];

/** Returns the cursor just after power is last restored in a `recoverySteps` history. */
export function lastRestart(actions: readonly CrashAction[]): number {
  const lived = run(recoverySteps, { ...scriptOf(recoverySteps), actions });
  return lived.entries.findLastIndex(({ event }) => event.type === 'power.restored') + 1;
}

// Scenarios of the log bytes figures: one log in four recovery modes, and one bit flip in two logs.

import {
  equalBytes,
  hex,
  type Recorded,
  RecordFrame,
  type RecoveryMode,
} from '../../../kit/engine.ts';
import { actionParser, integer } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { CHECKSUM, caption } from './caption.ts';
import { writeText } from './outcome.ts';
import { initialState, type LogBytesState, type LogState, projectLogBytes } from './projection.ts';
import { narrate } from './story.ts';
import {
  type Case,
  DEFAULT_MODE,
  type LogAction,
  type LogEvent,
  LogWorld,
  SHOWN_BYTES_MAX,
  WRITES,
} from './world.ts';

export type LogScenario = Scenario<LogWorld, LogAction, LogBytesState, LogEvent>;

/** The default mode runs last so that a run ends on its outcome. Figures list it first. */
const MODES: readonly RecoveryMode[] = ['skip-corrupt', 'point-in-time', 'absolute', DEFAULT_MODE];

/** All writes, followed by an initial recovery. */
export const SCRIPT: readonly LogAction[] = [
  ...WRITES.map((_, write) => ({ do: 'write', write }) as const),
  { do: 'recover' },
];

/** One log, synced after each write, in the four recovery modes. */
export const logBytes: LogScenario = {
  ...logScenario(
    'log-bytes',
    MODES.map((mode) => ({ id: mode, sync: 'full', mode })),
  ),
  prompt: () =>
    sentence`Every record matches its ${CHECKSUM}, so recovery replays all five writes. Flip a bit to simulate a faulty disk.`,
};

/** Two logs with the same writes, one always synced and one never, in the default recovery mode. */
export const sameFlip = logScenario('same-flip', [
  { id: 'sync full', sync: 'full', mode: 'tolerate-torn-tail' },
  { id: 'sync none', sync: 'none', mode: 'tolerate-torn-tail' },
]);

function logScenario(id: string, cases: readonly Case[]): LogScenario {
  const position = integer(0, SHOWN_BYTES_MAX - 1);
  return {
    id,
    version: 1,
    seed: 1,
    script: SCRIPT,
    create: (context) => new LogWorld(cases, context),
    apply: (world, action) => world.apply(action),
    initial: initialState(cases),
    project: projectLogBytes,
    opening: ['The store is empty and has no log yet.'],
    narrate,
    caption,
    mark,
    label,
    buttons,
    parse: actionParser<LogAction>({
      write: { write: integer(0, WRITES.length - 1) },
      recover: {},
      set: { offset: position, value: integer(0, 255) },
      truncate: { size: position },
      copy: { offset: position, size: position },
      mend: {},
    }),
  };
}

function mark({ event }: Recorded<LogEvent>): Mark | undefined {
  if (event.type === 'log.write') return { kind: 'write', label: writeText(event.write) };
  if (event.type === 'log.change') return { kind: 'error', label: 'the file is changed' };
  return undefined;
}

function label(action: LogAction): string {
  switch (action.do) {
    case 'write':
      return writeText(action.write);
    case 'recover':
      return 'Open the store';
    case 'set':
      return `Byte ${action.offset} to ${hex(Uint8Array.of(action.value))}`;
    case 'truncate':
      return `Truncate at ${action.size}`;
    case 'copy':
      return 'Append a copy';
    case 'mend':
      return 'Restore all bytes';
  }
}

function buttons(state: LogBytesState): ActionButton<LogAction>[] {
  const isChanged = state.logs.some(({ bytes, written }) => !equalBytes(bytes, written));
  const unavailable = { unavailable: 'The log is undamaged.' };
  return [{ action: { do: 'mend' }, ...(isChanged ? {} : unavailable) }];
}

/** Returns the action that flips the lowest bit of the last byte of a record's frame or payload. */
export function flipOf(
  { logs }: LogBytesState,
  write: number,
  part: 'frame' | 'payload',
): LogAction {
  const log = logs[0] as LogState;
  const record = log.records.find((each) => each.write === write);
  if (record === undefined) return { do: 'recover' };
  const { offset: start, size } = record;
  const offset = part === 'frame' ? start + RecordFrame.size - 1 : start + size - 1;
  return { do: 'set', offset, value: (log.bytes[offset] ?? 0) ^ 1 };
}

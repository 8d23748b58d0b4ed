// Scenarios of the log bytes figures: one log in four recovery modes, and one bit flip in two logs.

import type { BadRecordReason, EventOf, Recorded, RecoveryMode } from '../../../kit/engine.ts';
import { equalBytes, hex, RecordFrame } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import { keptWrites, verdictLabel, writeText } from './outcome.ts';
import {
  type CaseState,
  caseOf,
  initialState,
  type LogBytesState,
  type LogState,
  logOf,
  projectLogBytes,
} from './projection.ts';
import {
  type Case,
  type LogAction,
  type LogEvent,
  type LogFigureEvent,
  LogWorld,
  SHOWN_BYTES_MAX,
  WRITES,
} from './world.ts';

export type LogScenario = Scenario<LogWorld, LogAction, LogBytesState, LogEvent>;

const CHECKSUM = { field: 'checksum', text: 'checksum' } as const;

/** The default mode runs last so that a run ends on its caption. Figures list it first. */
const MODES: readonly RecoveryMode[] = [
  'skip-corrupt',
  'point-in-time',
  'absolute',
  'tolerate-torn-tail',
];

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
  posed: () => [
    'Every record matches its ',
    CHECKSUM,
    ', so recovery replays all five writes. Flip a bit to simulate a faulty disk.',
  ],
};

/** Two logs with the same writes, one always synced and one never, in the default recovery mode. */
export const sameFlip = logScenario('same-flip', [
  { id: 'sync full', sync: 'full', mode: 'tolerate-torn-tail' },
  { id: 'sync none', sync: 'none', mode: 'tolerate-torn-tail' },
]);

function logScenario(id: string, cases: readonly Case[]): LogScenario {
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
    caption,
    mark,
    label,
    buttons,
    parse,
  };
}

function caption({ event }: Recorded<LogEvent>, state: LogBytesState): Caption {
  switch (event.type) {
    case 'log.write':
      return [
        `Write ${event.write + 1}: `,
        { code: writeText(event.write) },
        ', with sync ',
        { code: event.sync },
        '.',
      ];
    case 'file.append':
      return appendCaption(event);
    case 'wal.create':
      return createCaption(event, state);
    case 'wal.append':
      return appendedCaption(event);
    case 'wal.sync':
      return [`All ${event.size} bytes of the log are now `, { concept: 'durable' }, '.'];
    case 'log.change':
      return changeCaption(event, state);
    case 'log.open':
      return ['The engine opens a store on this log with ', { code: event.case }, '.'];
    case 'log.outcome':
      return outcomeCaption(event, state);
    default:
      return replayCaption(event, state);
  }
}

function appendCaption({ offset, bytes }: EventOf<'file.append'>): Caption {
  if (offset === 0)
    return ['The file starts with a 64-byte ', { field: 'header', text: 'header' }, '.'];
  return [`The store appends a record of ${bytes.length} bytes at offset ${offset} in one call.`];
}

function appendedCaption({ offset, durableBytes }: EventOf<'wal.append'>): Caption {
  return [
    `The record at offset ${offset} notes that the first ${durableBytes} bytes of the log were `,
    { concept: 'durable' },
    ' when it was written.',
  ];
}

function createCaption({ log }: EventOf<'wal.create'>, { opening }: LogBytesState): Caption {
  if (opening === undefined) return [`The store starts log ${log}, its first log.`];
  return [
    `The store saves the recovered writes in a table and replaces the damaged log with log ${log}.`,
  ];
}

function changeCaption(
  { sync, offset, bytes, size }: Extract<LogFigureEvent, { type: 'log.change' }>,
  state: LogBytesState,
): Caption {
  const { written } = logOf(state, sync);
  const of: Caption = state.logs.length === 1 ? [''] : [' of the log with sync ', { code: sync }];
  if (bytes.length === 0) return ['The file', ...of, ` now ends at byte ${size}.`];
  if (offset >= written.length)
    return [`${bytes.length} bytes are appended to the file`, ...of, ` at offset ${offset}.`];
  const was = written.subarray(offset, offset + bytes.length);
  if (equalBytes(bytes, was)) {
    const are = bytes.length === 1 ? 'is' : 'are';
    return [`${plural(bytes.length, 'byte')} at offset ${offset}`, ...of, ` ${are} restored.`];
  }
  return [
    `Byte ${offset}`,
    ...of,
    ' is now ',
    { code: hex(bytes) },
    ' instead of ',
    { code: hex(was) },
    '.',
  ];
}

const REASONS: Record<BadRecordReason, Caption> = {
  'header cut short': ['the file ends inside the frame'],
  'header checksum': ['the frame’s ', CHECKSUM, ' doesn’t match'],
  'payload cut short': ['the file ends inside the payload'],
  'payload checksum': ['the payload’s ', CHECKSUM, ' doesn’t match'],
  'payload refused': ['the checksums match, but the payload is malformed'],
  'file header': ['the file header is damaged'],
  'file missing': ['the file is missing'],
};

function replayCaption(event: LogEvent, state: LogBytesState): Caption {
  switch (event.type) {
    case 'wal.replay.begin':
      return [`Recovery reads log ${event.log} (${event.size} bytes) from the beginning.`];
    case 'wal.replay.record': {
      const what = writeAt(state, event.offset);
      return [
        `The record at offset ${event.offset} is valid, so recovery replays `,
        { code: what },
        '.',
      ];
    }
    case 'wal.replay.bad':
      return [
        `There is no valid record at offset ${event.offset}: `,
        ...REASONS[event.reason],
        '.',
      ];
    case 'wal.replay.end':
      return endCaption(event);
    default:
      return [event.type];
  }
}

function endCaption({ endBytes, records, verdict }: EventOf<'wal.replay.end'>): Caption {
  const judged =
    verdict === 'corrupt' ? { concept: 'corrupt' as const } : { code: verdictLabel(verdict) };
  return [
    `Recovery replayed ${plural(records, 'record')}, up to byte ${endBytes}. Verdict on the log: `,
    judged,
    '.',
  ];
}

function outcomeCaption(
  { case: id, error }: Extract<LogFigureEvent, { type: 'log.outcome' }>,
  state: LogBytesState,
): Caption {
  const each = caseOf(state, id);
  const log = logOf(state, each.sync);
  const cause = causeOf(each, log);
  if (error !== undefined) return [...cause, ...refusalCaption(each)];
  const kept = keptWrites(each, log);
  const lost = log.records.length - kept;
  const isTorn = each.verdict === 'torn tail' && cause.length > 0;
  const store = isTorn
    ? ['Recovery treats it as an interrupted write, so the store']
    : ['The store'];
  if (lost === 0) return [...cause, ...store, ...settingOf(id), ` opens with all ${kept} writes.`];
  return [
    ...cause,
    ...store,
    ...settingOf(id),
    ` opens with ${kept} of ${log.records.length} writes; ${lost} `,
    lost === 1 ? 'is ' : 'are ',
    { concept: 'lost' },
    '.',
  ];
}

/** Describes the first damage that recovery found, if any. */
function causeOf({ bad: [first] }: CaseState, { records }: LogState): Caption {
  if (first === undefined) return [];
  if (first.reason === 'file header') return ['The file header is damaged. '];
  const index = records.findIndex(({ offset }) => offset === first.offset);
  const record = index < 0 ? 'The appended record' : `Record ${index + 1}`;
  if (first.reason.endsWith('checksum')) return [record, ' fails its ', CHECKSUM, '. '];
  return [record, first.reason.endsWith('cut short') ? ' is incomplete. ' : ' is invalid. '];
}

/** Names a case by its sync mode or recovery mode. The default recovery mode needs no name. */
function settingOf(id: string): Caption {
  if (id === MODES.at(-1)) return [];
  return [id.startsWith('sync') ? ' with ' : ' in mode ', { code: id }];
}

function refusalCaption({ id, bad, verdict }: CaseState): Caption {
  const store = ['The store', ...settingOf(id), ' refuses to open'];
  if (verdict !== 'corrupt') return [...store, ', because this mode requires an intact log.'];
  if (bad[0]?.reason === 'file header') return [...store, '.'];
  return [
    'It was already ',
    { concept: 'durable' },
    ', so the store',
    ...settingOf(id),
    ' refuses to open rather than return wrong data or drop a write.',
  ];
}

/** Describes the write that was logged at `offset` in the case being recovered. */
function writeAt(state: LogBytesState, offset: number): string {
  const sync = state.cases.find(({ id }) => id === state.opening)?.sync ?? 'full';
  const record = logOf(state, sync).records.find((each) => each.offset === offset);
  return record === undefined ? 'a record that wasn’t written there' : writeText(record.write);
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

function parse(given: unknown): LogAction | undefined {
  const { do: name, write, offset, value, size } = given as Record<string, unknown>;
  switch (name) {
    case 'recover':
    case 'mend':
      return { do: name };
    case 'write':
      return isBelow(write, WRITES.length) ? { do: name, write } : undefined;
    case 'set':
      return isBelow(offset, SHOWN_BYTES_MAX) && isBelow(value, 256)
        ? { do: name, offset, value }
        : undefined;
    case 'truncate':
      return isBelow(size, SHOWN_BYTES_MAX) ? { do: name, size } : undefined;
    case 'copy':
      return isBelow(offset, SHOWN_BYTES_MAX) && isBelow(size, SHOWN_BYTES_MAX)
        ? { do: name, offset, size }
        : undefined;
    default:
      return undefined;
  }
}

function isBelow(given: unknown, limit: number): given is number {
  return Number.isInteger(given) && (given as number) >= 0 && (given as number) < limit;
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

// Captions for the single events of the log bytes figures.

import {
  type BadRecordReason,
  type EventOf,
  equalBytes,
  hex,
  type Recorded,
} from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import { keptWrites, verdictLabel, writeText } from './outcome.ts';
import { caseOf, type LogBytesState, logOf } from './projection.ts';
import type { LogEvent, LogFigureEvent } from './world.ts';

export const CHECKSUM = { field: 'checksum', text: 'checksum' } as const;

export function caption({ event }: Recorded<LogEvent>, state: LogBytesState): Caption {
  switch (event.type) {
    case 'log.write':
      return sentence`Write ${event.write + 1}: ${code(writeText(event.write))}, with sync ${code(event.sync)}.`;
    case 'file.append':
      return appendCaption(event);
    case 'wal.create':
      return createCaption(event, state);
    case 'wal.append':
      return appendedCaption(event);
    case 'wal.sync':
      return sentence`All ${event.size} bytes of the log are now ${DURABLE}.`;
    case 'log.change':
      return changeCaption(event, state);
    case 'log.open':
      return sentence`The engine opens a store on this log with ${code(event.case)}.`;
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
  const of: Caption =
    state.logs.length === 1 ? [''] : sentence` of the log with sync ${code(sync)}`;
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
  'header checksum': sentence`the frame’s ${CHECKSUM} doesn’t match`,
  'payload cut short': ['the file ends inside the payload'],
  'payload checksum': sentence`the payload’s ${CHECKSUM} doesn’t match`,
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
      return sentence`The record at offset ${event.offset} is valid, so recovery replays ${code(what)}.`;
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
  const result = error
    ? 'refuses to open'
    : `opens with ${keptWrites(each, log)} of ${log.records.length} writes`;
  return sentence`With ${code(id)}, the store ${result}.`;
}

/** Describes the write that was logged at `offset` in the case being recovered. */
function writeAt(state: LogBytesState, offset: number): string {
  const sync = state.cases.find(({ id }) => id === state.opening)?.sync ?? 'full';
  const record = logOf(state, sync).records.find((each) => each.offset === offset);
  return record === undefined ? 'a record that wasn’t written there' : writeText(record.write);
}

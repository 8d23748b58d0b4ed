// Numbers, tables and cue actions for the log bytes page, taken from the engine and from the figure's log.

import {
  describeBatch,
  FileHeader,
  RecordFrame,
  type RecoveryMode,
  WAL_FORMAT,
  writeVarint,
} from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { WrittenRecord } from './projection.ts';
import { APPEND, flipOf, logBytes, SCRIPT } from './scenario.ts';

const log = resultOfRun(logBytes, SCRIPT).state.log;
const first = log.records[0] as WrittenRecord;
const second = log.records[1] as WrittenRecord;
const last = log.records.at(-1) as WrittenRecord;

export const HEADER_BYTES = FileHeader.size;
export const FRAME_BYTES = RecordFrame.size;
export const FIRST_RECORD_BYTES = first.size;
export const LAST_RECORD_OFFSET = last.offset;

/** The meaning of the file header's two link fields in a write-ahead log. */
export const LINK_DOCS = { linkA: WAL_FORMAT.links[0], linkB: WAL_FORMAT.links[1] };

/** The payload of the first record, and its fields. */
export const PAYLOAD = log.written.slice(first.offset + FRAME_BYTES, first.offset + first.size);
export const PAYLOAD_SPANS = describeBatch(PAYLOAD);

/** The payload's length as stored in the frame: four bytes, little-endian. */
export const LENGTH_BYTES = spaced(
  log.written.slice(
    first.offset + RecordFrame.at.length,
    first.offset + RecordFrame.at.length + RecordFrame.fields.length.size,
  ),
);

/** Returns the action that flips a bit of a record. Records count from 1. */
export const flip = (record: number) => flipOf({ log }, record - 1);

const lengthAt = second.offset + RecordFrame.at.length;
export const FLIP_LENGTH = {
  do: 'set',
  offset: lengthAt,
  value: log.bytes[lengthAt]! ^ 128,
} as const;
export const COPY_SECOND = { do: 'copy', offset: second.offset, size: second.size } as const;
export const TEAR_LAST = { do: 'truncate', size: last.offset + FRAME_BYTES + 4 } as const;
export const CUT_IN_CACHE = { ...APPEND, do: 'tear' } as const;
export const DROP_LAST = { do: 'truncate', size: last.offset } as const;

/** Returns a cue that shows what one mode recovers after a bit of a record flips. */
export function inMode(mode: RecoveryMode, record: number) {
  const given = [...SCRIPT, flip(record)];
  const index = resultOfRun(logBytes, given).entries.findLastIndex(
    ({ event }) => event.type === 'log.outcome' && event.case === mode,
  );
  return { of: logBytes, tab: 'modes', part: mode, given, at: index + 1 };
}

/** Formats the varint encoding of a number: `ac 02`. */
export function varintText(value: number): string {
  const bytes = new Uint8Array(5);
  return spaced(bytes.subarray(0, writeVarint(bytes, 0, value)));
}

function spaced(bytes: Uint8Array): string {
  return bytes.toHex().replace(/..(?=.)/g, '$& ');
}

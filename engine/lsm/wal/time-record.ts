// Time records, which give the batches in a write-ahead log their commit times.
//
//     | time 1000 | batch | batch | batch | time 1001 | batch | ...
//
// A store writes them only while it retains its changes: at the start of each log, and whenever the
// millisecond has changed. A time record is shorter than a batch's header, so the two cannot be
// confused.

import { layout, type Span, shifted, u8, u64, viewOf } from '../../base/layout.ts';

const TIME_TAG = 0x54; // 'T'

const TimeRecord = layout('time record', {
  tag: u8('0x54, which marks a time record', 'type'),
  timeMs: u64('commit time of the following batches, in milliseconds since 1970'),
});

export function encodeTime(timeMs: number): Uint8Array {
  const bytes = new Uint8Array(TimeRecord.size);
  TimeRecord.write(viewOf(bytes), 0, { tag: TIME_TAG, timeMs });
  return bytes;
}

export function isTimeRecord(payload: Uint8Array): boolean {
  return payload.length === TimeRecord.size && payload[0] === TIME_TAG;
}

export function decodeTime(payload: Uint8Array): number {
  return TimeRecord.read(viewOf(payload), 0).timeMs;
}

export function describeTime(payload: Uint8Array, offset: number): Span[] {
  return TimeRecord.spans(viewOf(payload), 0).map((span) => shifted(span, offset));
}

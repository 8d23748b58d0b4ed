// The parts of the log record that an INSERT writes.

import { describeBatch, RecordFrame, type Span } from '../../../kit/engine.ts';
import type { RowsState } from './scenario.ts';

export interface RecordPart {
  readonly name: 'header' | 'row' | 'index';
  readonly offset: number;
  readonly sizeBytes: number;
}

/** Returns the fields of the record's frame and batch header, followed by one span for each key. */
export function recordSpans(record: Uint8Array): Span[] {
  const view = new DataView(record.buffer, record.byteOffset, record.length);
  return [
    ...RecordFrame.spans(view, 0),
    ...describeBatch(record.subarray(RecordFrame.size), RecordFrame.size),
  ];
}

export function recordParts({ record, added }: RowsState): RecordPart[] {
  if (record === undefined) return [];
  const entries = recordSpans(record).slice(-added.length);
  return [
    { name: 'header', offset: 0, sizeBytes: entries[0]?.offset ?? record.length },
    ...entries.map(({ offset, size }, index): RecordPart => {
      const column = added[index]?.column;
      return { name: column === undefined ? 'row' : 'index', offset, sizeBytes: size };
    }),
  ];
}

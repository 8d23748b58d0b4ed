// The parts of the log record that an INSERT writes.

import { describeBatch, RecordFrame, type Span } from '../../../../engine/index.ts';
import type { RowsState } from './scenario.ts';

export interface RecordPart {
  readonly name: 'header' | 'row' | 'index';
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
    { name: 'header', sizeBytes: entries[0]?.offset ?? record.length },
    ...entries.map(({ size }, index): RecordPart => {
      const isRow = added[index]?.column === undefined;
      return { name: isRow ? 'row' : 'index', sizeBytes: size };
    }),
  ];
}

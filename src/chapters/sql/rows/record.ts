// The parts of the log record that an INSERT writes.

import { describeBatch, RecordFrame } from '../../../kit/engine.ts';
import type { RowsState } from './projection.ts';

export interface RecordPart {
  readonly name: 'header' | 'row' | 'index';
  readonly offset: number;
  readonly sizeBytes: number;
}

export function recordParts({ record, added }: RowsState): RecordPart[] {
  if (record === undefined) return [];
  const entries = describeBatch(record.subarray(RecordFrame.size), RecordFrame.size).slice(
    -added.length,
  );
  return [
    { name: 'header', offset: 0, sizeBytes: entries[0]?.offset ?? record.length },
    ...entries.map(({ offset, size }, index): RecordPart => {
      const column = added[index]?.column;
      return { name: column === undefined ? 'row' : 'index', offset, sizeBytes: size };
    }),
  ];
}

// The fields of a log for the hex grid: the spans from `describeLog`, with the records numbered.

import { describeBatch, describeLog, type Span, WAL_FORMAT } from '../../../kit/engine.ts';
import type { LogState } from './projection.ts';

/** Returns the header, records and damaged ranges in order. A record is named by its write. */
export function spansOf({ bytes, number, records }: LogState): readonly Span[] {
  const { children = [] } = describeLog(WAL_FORMAT, bytes, describeBatch, number);
  return children.map((span) => {
    const record = records.find(({ offset }) => offset === span.offset);
    return span.name === 'record' && record ? { ...span, name: `${record.write + 1}` } : span;
  });
}

// Layout of the diagram that distinguishes corruption from a torn tail. It draws a log as a strip,
// with one bar per record for the prefix that was durable when that record was written.
//
//     |header| 1 | 2 |~3~| 4 | 5 |        3 is damaged
//     |======|                            durable prefix according to 1
//     |==========|                        according to 2
//                                         3 is unreadable
//     |==================|                according to 4: it includes 3, so 3 was durable
//
// The engine applies the same rule (wal/replay.ts): a log is corrupt if a later record's durable
// prefix extends past the offset where reading stopped.

import type { Concept } from '../../../kit/play/caption.ts';
import { FATE_CONCEPTS, type Fate, fateOf, rowsOf } from './outcome.ts';
import type { CaseState, LogState } from './projection.ts';
import { spansOf } from './spans.ts';

/** A range of the log, positioned in fractions of the strip's width. */
export interface StripBox {
  readonly key: string;
  readonly label: string;
  readonly x: number;
  readonly width: number;
  readonly fate: Fate | undefined;
  readonly concept: Concept | undefined;
}

export interface VouchBar {
  readonly key: string;
  /** The one-based record number. */
  readonly number: number;
  readonly durableBytes: number;
  readonly width: number;
  /** True if the record's frame is damaged, so its durable length cannot be trusted. */
  readonly silent: boolean;
  /** True if the record follows the damage and its durable prefix covers the damage. */
  readonly convicts: boolean;
}

export interface VouchPicture {
  readonly boxes: readonly StripBox[];
  readonly bars: readonly VouchBar[];
  /** The position at which reading stopped. */
  readonly badAt: { readonly x: number; readonly offset: number } | undefined;
}

/** Lays out the diagram. Pass the log's final size as `sizeBytes` to keep the scale fixed. */
export function vouchPicture(
  log: LogState,
  each: CaseState,
  sizeBytes = Math.max(log.written.length, 1),
): VouchPicture {
  const bad = each.bad[0]?.offset;
  const heard = new Set(
    spansOf(log).flatMap(({ name, offset }) => (/^\d/.test(name) ? [offset] : [])),
  );
  return {
    boxes: rowsOf(log).map((row, index) => ({
      key: row.key,
      label: index === 0 ? 'header' : String(index),
      x: row.offset / sizeBytes,
      width: row.size / sizeBytes,
      fate: fateOf(each, log, row),
      concept: conceptOf(fateOf(each, log, row)),
    })),
    bars: log.records.map(({ write, offset, durableBytes }) => {
      const silent = !heard.has(offset);
      const convicts = !silent && bad !== undefined && offset > bad && durableBytes > bad;
      return {
        key: `bar ${write}`,
        number: write + 1,
        durableBytes,
        width: durableBytes / sizeBytes,
        silent,
        convicts,
      };
    }),
    badAt: bad === undefined ? undefined : { x: bad / sizeBytes, offset: bad },
  };
}

function conceptOf(fate: Fate | undefined): Concept | undefined {
  return fate && FATE_CONCEPTS[fate];
}

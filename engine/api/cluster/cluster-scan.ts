// The state of a cluster scan between two pages: the remaining range and the read version.

import { compareBytes } from '../../base/bytes.ts';
import { type Page, unreadPart } from '../../distributed/client/range-read.ts';
import type { EntryForm } from '../../distributed/messages.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../../lsm/expiry.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { boundsOf, limitOf } from '../../lsm/scan.ts';
import type { BackgroundRange } from '../subscription.ts';
import type { ReadMoment } from './cluster-holds.ts';

export interface ClusterScan {
  readonly span: KeySpan;
  readonly reverse: boolean;
  readonly limit: number;
  readonly moment: ReadMoment;
  readonly form?: EntryForm;
  /** True if the scan owns the hold on its version, and must release it. */
  readonly ownsHold?: boolean;
  /** True if `close` does not wait for the scan's reads. */
  readonly isBackground?: boolean;
}

const PAGE_ENTRIES = 1000;
/** The page size for exports and backups, which always read to the end. */
const EXPORT_PAGE_ENTRIES = 20_000;

/** Returns the initial state of a scan, without a read version. */
export function scanOf(range: BackgroundRange): Omit<ClusterScan, 'moment'> {
  const { reverse = false, expiries, isBackground = false } = range;
  const span: KeySpan = boundsOf(range);
  const isEmpty = span.end !== undefined && compareBytes(span.start, span.end) >= 0;
  const limit = isEmpty ? 0 : limitOf(range);
  return { span, reverse, limit, form: expiries ? 'expiring' : 'value', isBackground };
}

/** Returns the number of entries to request for the next page. */
export function pageLimitOf({ limit, form }: ClusterScan): number {
  return Math.min(limit, form === 'expiring' ? EXPORT_PAGE_ENTRIES : PAGE_ENTRIES);
}

/** Returns the state of the scan after `page`, or undefined if the scan is complete. */
export function scanAfter(scan: ClusterScan, page: Page): ClusterScan | undefined {
  const range = { ...scan.span, reverse: scan.reverse, limit: pageLimitOf(scan) };
  const { count, span } = unreadPart(range, page);
  const limit = scan.limit - count;
  return span === undefined || limit <= 0 ? undefined : { ...scan, span, limit };
}

/**
 * Converts expiry times from the cluster's clock to the local one, preserving the time remaining.
 */
export function toLocalExpiries(entries: Uint8Array, { timeMs, localMs }: ReadMoment): void {
  const laterMs = localMs - timeMs;
  walkBatch(entries, (kind, _keyAt, _keyEnd, valueAt) => {
    if (kind !== KIND_EXPIRING) return;
    writeExpiry(entries, valueAt, expiresMsOf(entries.subarray(valueAt)) + laterMs);
  });
}

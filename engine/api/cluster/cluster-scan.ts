// A scan of a cluster between two of its pages: what is left to read, and as of when.

import { compareBytes } from '../../base/bytes.ts';
import type { EntryForm } from '../../distributed/messages.ts';
import { readBatch, walkBatch } from '../../lsm/batch.ts';
import { KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../../lsm/expiry.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import { boundsOf, limitOf } from '../../lsm/scan.ts';
import type { PageRange } from '../backend.ts';
import type { ReadMoment } from './cluster-holds.ts';

export interface ClusterScan {
  readonly span: KeySpan;
  readonly reverse: boolean;
  readonly limit: number;
  readonly moment: ReadMoment;
  readonly form?: EntryForm;
  /** Its moment is held for this scan alone. */
  readonly isOwn?: boolean;
}

const PAGE_ENTRIES = 1000;
/** Of a page for an export or a backup, which is sure to want the next one, too. */
const COPIED_ENTRIES = 20_000;

/** What a scan has to do, but for its moment. */
export function scanOf(range: PageRange): Omit<ClusterScan, 'moment'> {
  const { reverse = false, expiries } = range;
  const span: KeySpan = boundsOf(range);
  const isEmpty = span.end !== undefined && compareBytes(span.start, span.end) >= 0;
  const limit = isEmpty ? 0 : limitOf(range);
  return { span, reverse, limit, form: expiries ? 'expiring' : 'value' };
}

/** So many entries are asked for at once. */
export function pageLimitOf({ limit, form }: ClusterScan): number {
  return Math.min(limit, form === 'expiring' ? COPIED_ENTRIES : PAGE_ENTRIES);
}

/**
 * What is left behind a page; undefined: nothing.
 * @param rest what the cluster says is left; undefined also where the page was full
 */
export function scanBehind(
  scan: ClusterScan,
  entries: Uint8Array,
  rest: KeySpan | undefined,
): ClusterScan | undefined {
  let last: Uint8Array | undefined;
  const { count } = readBatch(entries, (_kind, key) => {
    last = key;
  });
  const limit = scan.limit - count;
  const isFull = count === pageLimitOf(scan);
  const span = rest ?? (isFull && last !== undefined ? behind(scan, last) : undefined);
  return span === undefined || limit <= 0 ? undefined : { ...scan, span, limit };
}

function behind({ span, reverse }: ClusterScan, key: Uint8Array): KeySpan | undefined {
  const rest = reverse ? { ...span, end: key } : { ...span, start: successor(key) };
  return rest.end === undefined || compareBytes(rest.start, rest.end) < 0 ? rest : undefined;
}

/** The cluster's time is its own, so what expires in a minute there is made to do so here. */
export function byThisClock(entries: Uint8Array, { timeMs, hereMs }: ReadMoment): void {
  const laterMs = hereMs - timeMs;
  walkBatch(entries, (kind, _keyAt, _keyEnd, valueAt) => {
    if (kind !== KIND_EXPIRING) return;
    writeExpiry(entries, valueAt, expiresMsOf(entries.subarray(valueAt)) + laterMs);
  });
}

// The state of long reads on a cluster: the versions that they hold, and the position of a scan.
//
// By default a cluster keeps a version for five seconds, which is enough for transactions. Longer
// reads hold their version (see distributed/client/held-version.ts):
//
//     snapshot, backup, export      held before the first read
//     scan                          held if it has a second page, or its first takes two seconds

import { compareBytes, EMPTY_BYTES } from '../../base/bytes.ts';
import { outsideLog } from '../../distributed/change-log/keys.ts';
import { copySpan } from '../../distributed/client/locations.ts';
import { type Page, unreadPart } from '../../distributed/client/range-read.ts';
import type { ClientRequest } from '../../distributed/client/requests.ts';
import type { EntryForm, ReadPoint } from '../../distributed/messages.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../../lsm/expiry.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { boundsOf, limitOf } from '../../lsm/key-span.ts';
import { SYSTEM_CLOCK } from '../scheduling.ts';
import type { BackgroundRange } from '../subscription.ts';
import { accepted, type ClusterClient, noResponse } from './cluster-client.ts';

/** A read version and its time. */
export interface ClusterReadPoint extends ReadPoint {
  /** The local clock's time when the version arrived. */
  readonly localMs: number;
  /** The ID of the hold on the version, if there is one. */
  readonly hold?: number | undefined;
}

export const ALL_KEYS: KeySpan = { start: EMPTY_BYTES, end: undefined };

/** Returns a source of hold IDs, which must be unique within one client. */
export function holdIds(): () => number {
  let last = 0;
  return () => ++last;
}

export class ClusterHolds {
  readonly #client: ClusterClient;
  readonly #held = new Set<number>();
  readonly #nextId: () => number;

  constructor(client: ClusterClient, nextId: () => number = holdIds()) {
    this.#client = client;
    this.#nextId = nextId;
  }

  /**
   * Holds the latest version for reads of `span`.
   * @throws FERRIS_NO_QUORUM
   */
  async take(span: KeySpan): Promise<ClusterReadPoint> {
    const hold = this.#register();
    try {
      const response = await this.#client.request({ type: 'hold', hold, span: copySpan(span) });
      return { ...accepted(response, noResponse), localMs: SYSTEM_CLOCK.nowMs(), hold };
    } catch (error) {
      void this.release(hold);
      throw error;
    }
  }

  /** Holds a version that is already being read, unless it is released within two seconds. */
  later(span: KeySpan, readPoint: ClusterReadPoint): ClusterReadPoint {
    const hold = this.#register();
    const { version, timeMs } = readPoint;
    void this.#notify({
      type: 'hold later',
      hold,
      span: copySpan(span),
      readPoint: { version, timeMs },
    });
    return { ...readPoint, hold };
  }

  /** Takes a hold that `later` has deferred. */
  async now(hold: number | undefined): Promise<void> {
    if (hold !== undefined) await this.#notify({ type: 'hold now', hold });
  }

  /** Does nothing if the hold is undefined or already released. */
  async release(hold: number | undefined): Promise<void> {
    if (hold !== undefined && this.#held.delete(hold))
      await this.#notify({ type: 'release', hold });
  }

  /** Resolves once the client has sent the releases. */
  async releaseAll(): Promise<void> {
    await Promise.all([...this.#held].map((hold) => this.release(hold)));
  }

  #register(): number {
    const id = this.#nextId();
    this.#held.add(id);
    return id;
  }

  /** Ignores errors, because the holds of a client that has stopped lapse by themselves. */
  async #notify(request: ClientRequest): Promise<void> {
    await this.#client.request(request).catch(() => {});
  }
}

/** The state of a scan between two pages: the remaining range and the read version. */
export interface ClusterScan {
  readonly span: KeySpan;
  readonly reverse: boolean;
  readonly limit: number;
  readonly readPoint: ClusterReadPoint;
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
export function scanOf(range: BackgroundRange): Omit<ClusterScan, 'readPoint'> {
  const { reverse = false, expiries, isBackground = false } = range;
  const span: KeySpan = boundsOf(range);
  const isEmpty = span.end !== undefined && compareBytes(span.start, span.end) >= 0;
  const limit = isEmpty || (expiries && outsideLog(span).length === 0) ? 0 : limitOf(range);
  return { span, reverse, limit, form: expiries ? 'stored' : 'value', isBackground };
}

/** Returns the number of entries to request for the next page. */
export function pageLimitOf({ limit, form }: ClusterScan): number {
  return Math.min(limit, form === 'stored' ? EXPORT_PAGE_ENTRIES : PAGE_ENTRIES);
}

/** Returns the keys to request next. The stored form would include the keys of the change log. */
export function pageSpanOf({ span, form }: ClusterScan): KeySpan {
  return form === 'stored' ? (outsideLog(span)[0] as KeySpan) : span;
}

/** Returns the state of the scan after `page`, or undefined if the scan is complete. */
export function scanAfter(scan: ClusterScan, page: Page): ClusterScan | undefined {
  const range = { ...pageSpanOf(scan), reverse: scan.reverse, limit: pageLimitOf(scan) };
  const { count, span: unread } = unreadPart(range, page);
  const limit = scan.limit - count;
  const pastLog = scan.form === 'stored' ? outsideLog(scan.span)[1] : undefined;
  const span = pastLog && unread ? { start: unread.start, end: pastLog.end } : (unread ?? pastLog);
  return span === undefined || limit <= 0 ? undefined : { ...scan, span, limit };
}

/**
 * Converts expiry times from the cluster's clock to the local one, preserving the time remaining.
 */
export function toLocalExpiries(entries: Uint8Array, { timeMs, localMs }: ClusterReadPoint): void {
  const laterMs = localMs - timeMs;
  walkBatch(entries, (kind, _keyAt, _keyEnd, valueAt) => {
    if (kind !== KIND_EXPIRING) return;
    writeExpiry(entries, valueAt, expiresMsOf(entries.subarray(valueAt)) + laterMs);
  });
}

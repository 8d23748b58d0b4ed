// Reads one page of a range, failing over between its replicas.
//
//     locate ──> a replica ── ok ──> the page, and the rest of the range
//       ^          │  no response, moved or too old: try the next current or former replica
//       └──────────┘  none is left: the range map may have changed
//
// "Too old" from one replica is not final, because another may have held the range for longer. The
// read fails as too old only after every replica has been tried.

import { copyOf } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { isBefore, isOneKey, type KeySpan, successor } from '../../lsm/key-span.ts';
import type { EntryForm, MessageOf, ReadPoint, ReadRequest, ReplicaLocation } from '../messages.ts';
import type { Done } from './context.ts';
import type { Location, Locations } from './locations.ts';
import { PageAttempts } from './page-attempts.ts';
import type { ReplicaContext } from './replicas.ts';

/** A limit that leaves the size of a page to the server. */
export const NO_LIMIT = 0xffffffff;

export interface PageRange extends KeySpan {
  readonly reverse: boolean;
  /** The maximum number of entries. */
  readonly limit: number;
  /** Default 'value'. */
  readonly form?: EntryForm;
  /** A node to skip: the storage server that is fetching the range for itself. */
  readonly without?: NodeId;
}

export type PageResult =
  | {
      readonly outcome: 'ok';
      /** A batch of puts in read order, owned by the caller. */
      readonly entries: Uint8Array;
      /** The unread part of the range; undefined at the end of the range or the limit. */
      readonly rest: PageRange | undefined;
    }
  | {
      readonly outcome: 'too old' | 'no answer';
      /** The replicas that were tried, if the range was located but none of them served the read. */
      readonly replicas?: readonly NodeId[];
    };

export type Page = Extract<PageResult, { outcome: 'ok' }>;

/** The parts of the client that find and contact the replicas of a key. */
export interface ReadContext extends ReplicaContext {
  readonly locations: Locations;
  cachedLocation(key: Uint8Array | undefined, before: boolean): Location | undefined;
  locate(key: Uint8Array | undefined, done: Done<Location | undefined>, before?: boolean): void;
}

export class RangeRead {
  readonly #client: ReadContext;
  readonly #range: PageRange;
  readonly #readPoint: ReadPoint;
  readonly #attempts: PageAttempts<PageResult>;
  #untried: ReplicaLocation[] = [];
  #isTooOld = false;

  constructor(client: ReadContext, range: PageRange, readPoint: ReadPoint, done: Done<PageResult>) {
    this.#client = client;
    this.#range = range;
    this.#readPoint = readPoint;
    this.#attempts = new PageAttempts(client, client.totalTimeoutTicks, done);
  }

  start(): void {
    const { reverse, start, end } = this.#range;
    const cached = this.#client.cachedLocation(reverse ? end : start, reverse);
    if (cached !== undefined) this.#readFrom(cached);
    else this.#locate();
  }

  #locate(): void {
    if (this.#attempts.isFinished) return;
    const { reverse, start, end } = this.#range;
    const found = (location: Location | undefined): void => {
      if (this.#attempts.isFinished) return;
      if (location === undefined) this.#attempts.fail({ outcome: 'no answer' });
      else this.#readFrom(location);
    };
    this.#client.locate(reverse ? end : start, found, reverse);
  }

  /** Tries the preferred replicas from a random one on, then the avoided ones, then the rest. */
  #readFrom(location: Location): void {
    const { replicas } = this.#client;
    const all = location.replicas;
    const serving = all.filter(({ serves }) => serves);
    const preferred = replicas.preferred(serving);
    const first = Math.max(0, all.indexOf(replicas.choose(preferred) as ReplicaLocation));
    const rank = (replica: ReplicaLocation): number =>
      preferred.includes(replica) ? 0 : replica.serves ? 1 : 2;
    this.#untried = [...all.slice(first), ...all.slice(0, first)]
      .filter(({ node }) => node !== 0 && node !== this.#range.without)
      .sort((a, b) => rank(a) - rank(b));
    this.#isTooOld = false;
    const read = requestFor(this.#range, location, this.#readPoint);
    this.#tryNext(location, read);
    for (const replica of this.#untried)
      if (rank(replica) === 1) replicas.probe(replica.node, read);
  }

  #tryNext(location: Location, read: ReadRequest): void {
    const replica = this.#untried.shift();
    if (replica === undefined) {
      this.#exhausted(location);
      return;
    }
    const { locations } = this.#client;
    this.#attempts.tryReplica(replica.node, read, {
      responded: (page, isLate) => {
        if (page.outcome === 'ok') this.#attempts.finish(pageOf(page, this.#range, location));
        else if (!isLate) {
          if (page.outcome === 'too old') this.#isTooOld = true;
          else if (replica.serves) locations.forget(location);
          this.#tryNext(location, read);
        }
      },
      failed: () => this.#tryNext(location, read),
    });
  }

  #exhausted(location: Location): void {
    const { calls, locations, nowTicks } = this.#client;
    locations.forget(location);
    const replicas = location.replicas.map(({ node }) => node);
    if (this.#isTooOld) this.#attempts.fail({ outcome: 'too old' });
    else if (this.#attempts.isOverdue) this.#attempts.fail({ outcome: 'no answer', replicas });
    else calls.later(nowTicks, () => this.#locate());
  }
}

/** Returns the request for the part of `range` that lies in `span`. */
export function requestFor(range: PageRange, span: KeySpan, readPoint: ReadPoint): ReadRequest {
  const { reverse, limit, form = 'value' } = range;
  const { start, end } = within(span, range);
  return { version: readPoint.version, timeMs: readPoint.timeMs, start, end, reverse, limit, form };
}

/** Converts the response for the part of `range` that lies in `span`. */
export function pageOf(
  { entries, more }: MessageOf<'page'>,
  range: PageRange,
  span: KeySpan,
): Page {
  const own = copyOf(entries);
  return { outcome: 'ok', entries: own, rest: restAfter(own, more, range, span) };
}

/**
 * Returns the number of entries in a page of `range`, and the span that remains to be read. Unlike
 * `page.rest`, the span is also defined after a page that reached the range's limit.
 */
export function unreadPart(
  range: PageRange,
  page: Page,
): { count: number; span: KeySpan | undefined } {
  let last: Uint8Array | undefined;
  const { count } = readBatch(page.entries, (_kind, key) => {
    last = key;
  });
  if (page.rest !== undefined || count < range.limit || last === undefined)
    return { count, span: page.rest };
  const start = range.reverse ? range.start : successor(last);
  const end = range.reverse ? last : range.end;
  return { count, span: isBefore(start, end) ? { start, end } : undefined };
}

function restAfter(
  entries: Uint8Array,
  more: boolean,
  range: PageRange,
  { start, end }: KeySpan,
): PageRange | undefined {
  if (!more && isOneKey(range)) return undefined;
  let last: Uint8Array | undefined;
  const { count } = readBatch(entries, (_kind, key) => {
    last = key;
  });
  const limit = range.limit - count;
  if (limit <= 0) return undefined;
  if (range.reverse) {
    const to = more && last !== undefined ? last : start;
    return isBefore(range.start, to) ? { ...range, end: to, limit } : undefined;
  }
  const from = more && last !== undefined ? successor(last) : end;
  if (from === undefined || !isBefore(from, range.end)) return undefined;
  return { ...range, start: from, limit };
}

/** Returns the intersection of two overlapping spans. */
function within(location: KeySpan, { start, end }: KeySpan): KeySpan {
  return {
    start: isBefore(start, location.start) ? location.start : start,
    end:
      location.end === undefined || (end !== undefined && isBefore(end, location.end))
        ? end
        : location.end,
  };
}

// Compares the replicas of one range at one version, by reading all of them side by side.
//
//     11   a=1  b=2  c=3
//     12   a=1  b=2  c=3       groups: [11, 12] and [13]; the first differing key is b
//     13   a=1       c=3
//
// 1. The range is located after the version is chosen. If it has not changed since that version,
//    exactly the listed replicas serve it there, so a split, merge or move cannot confuse the result.
// 2. The version is held, and expiry is judged at its time, so later writes and expiries are
//    invisible. Entries are compared with their merges applied, because replicas compact separately.
// 3. Only one page of each replica is in memory. The pages may end at different keys.
// 4. A replica that cannot be read to the end is reported as such, and never as different.
// 5. The change log is compared only if `start` is one of its keys.

import { compareBytes, copyOf, equalBytes } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { LOG_SPAN, startsInsideLog } from '../change-log/keys.ts';
import type { ReadPoint } from '../messages.ts';
import type { Done } from './context.ts';
import type { DatabaseClient } from './database-client.ts';
import { HeldVersion } from './held-version.ts';
import type { Location } from './locations.ts';
import { PageAttempts } from './page-attempts.ts';
import { NO_LIMIT, type Page, type PageRange, pageOf, requestFor } from './range-read.ts';
import { type Steps, waitFor, waitForAll } from './steps.ts';

/** Why a replica could not be read. `unreadable` means that its store is damaged or was replaced. */
export type SkipReason = 'no response' | 'version lost' | 'unreadable';

/** The result of comparing the replicas of one range. */
export interface RangeComparison extends KeySpan {
  readonly version: number;
  /** The number of distinct keys on the replicas, and the size of one copy of their entries. */
  readonly entries: number;
  readonly bytes: number;
  /** The node IDs of the replicas, grouped by their contents, with the largest group first. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly differingKeys: number;
  readonly firstDifferingKey: Uint8Array | undefined;
  /** The replicas that could not be read to the end. */
  readonly skipped: readonly { readonly node: NodeId; readonly reason: SkipReason }[];
}

interface Entry {
  readonly kind: number;
  readonly key: Uint8Array;
  /** Includes the expiry time, if there is one. */
  readonly value: Uint8Array;
}

/** The position of the comparison in one replica. */
interface Cursor {
  readonly node: NodeId;
  /** The rest of the current page, last entry first. */
  readonly entries: Entry[];
  /** The keys after the current page. Undefined at the end, or once the replica is skipped. */
  rest: PageRange | undefined;
  skipReason: SkipReason | undefined;
  readonly differsFrom: Set<Cursor>;
}

/** A server that has just failed gets this many timeouts, so that it delays each range only briefly. */
const FAILED_TIMEOUTS = 4;
const SKIP_REASONS = { 'too old': 'version lost', moved: 'unreadable' } as const;

/** Compares the keys from `start` to the end of its range. Returns undefined if no leader responds. */
export function* compareReplicas(
  client: DatabaseClient,
  start: Uint8Array,
): Steps<RangeComparison | undefined> {
  const giveUpAtTicks = client.nowTicks + client.totalTimeoutTicks;
  while (client.nowTicks < giveUpAtTicks) {
    const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
    if (readPoint === undefined) break;
    const location = yield* waitFor<Location | undefined>((resume) => client.locate(start, resume));
    if (location === undefined) break;
    if (location.changed > readPoint.version) continue;
    const isLog = startsInsideLog({ start }) && isBefore(LOG_SPAN.end, location.end);
    const span = { start, end: isLog ? LOG_SPAN.end : location.end };
    const nodes = new Set(location.replicas.filter(({ serves }) => serves).map(({ node }) => node));
    const held = new HeldVersion(client, readPoint, span);
    // If no replica takes the hold, the reads find out why.
    yield* held.take([...nodes]);
    const comparison = yield* new Comparison(client, readPoint, span, [...nodes]).run();
    held.release();
    return comparison;
  }
  return undefined;
}

class Comparison {
  readonly #client: DatabaseClient;
  readonly #readPoint: ReadPoint;
  readonly #span: KeySpan;
  readonly #cursors: readonly Cursor[];
  readonly #counts = { entries: 0, bytes: 0, differingKeys: 0 };
  #firstDifferingKey: Uint8Array | undefined;

  constructor(
    client: DatabaseClient,
    readPoint: ReadPoint,
    span: KeySpan,
    nodes: readonly NodeId[],
  ) {
    this.#client = client;
    this.#readPoint = readPoint;
    this.#span = span;
    const form = startsInsideLog(span) ? 'stored' : 'expiring';
    const rest: PageRange = { ...span, reverse: false, limit: NO_LIMIT, form };
    this.#cursors = nodes
      .toSorted((a, b) => a - b)
      .map((node) => ({ node, entries: [], rest, skipReason: undefined, differsFrom: new Set() }));
  }

  *run(): Steps<RangeComparison> {
    let cursors = this.#cursors;
    do {
      yield* waitForAll<void>(cursors.filter(needsPage).map((cursor) => this.#fill(cursor)));
      cursors = cursors.filter(({ skipReason }) => skipReason === undefined);
      while (!cursors.some(needsPage) && cursors.some(({ entries }) => entries.length > 0))
        this.#compareNextKey(cursors);
    } while (cursors.some(needsPage));
    return {
      ...this.#span,
      version: this.#readPoint.version,
      ...this.#counts,
      groups: groupsOf(this.#cursors),
      firstDifferingKey: this.#firstDifferingKey,
      skipped: this.#cursors.flatMap(({ node, skipReason: reason }) =>
        reason === undefined ? [] : [{ node, reason }],
      ),
    };
  }

  /** Returns an operation that reads the next page of a replica. */
  #fill(cursor: Cursor): (done: () => void) => void {
    return (done) =>
      this.#read(cursor.node, cursor.rest as PageRange, (page) => {
        cursor.rest = typeof page === 'string' ? undefined : page.rest;
        if (typeof page === 'string') cursor.skipReason = page;
        else
          readBatch(
            page.entries,
            (kind, key, value) => void cursor.entries.push({ kind, key, value }),
          );
        cursor.entries.reverse();
        done();
      });
  }

  #read(node: NodeId, range: PageRange, done: Done<Page | SkipReason>): void {
    const client = this.#client;
    const timeoutTicks = client.replicas.hasFailed(node)
      ? FAILED_TIMEOUTS * client.timeoutTicks
      : client.totalTimeoutTicks;
    const attempts = new PageAttempts(client, timeoutTicks, done);
    const attempt = (): void => {
      if (attempts.isFinished) return;
      attempts.tryReplica(node, requestFor(range, this.#span, this.#readPoint), {
        responded: (page) =>
          attempts.finish(
            page.outcome === 'ok' ? pageOf(page, range, this.#span) : SKIP_REASONS[page.outcome],
          ),
        failed: () => {
          if (attempts.isOverdue) attempts.fail('no response');
          else client.calls.later(client.nowTicks, attempt);
        },
      });
    };
    attempt();
  }

  /** Removes the smallest key from every cursor that has it, and compares the entries. */
  #compareNextKey(cursors: readonly Cursor[]): void {
    const heads = cursors.map(({ entries }) => entries.at(-1));
    const { key, value } = heads
      .filter((head) => head !== undefined)
      .reduce((a, b) => (compareBytes(a.key, b.key) <= 0 ? a : b));
    const found = cursors.map(({ entries }, i) =>
      heads[i] !== undefined && equalBytes(heads[i].key, key) ? entries.pop() : undefined,
    );
    this.#counts.entries++;
    this.#counts.bytes += key.length + value.length;
    if (found.every((entry) => isSame(entry, found[0]))) return;
    this.#counts.differingKeys++;
    this.#firstDifferingKey ??= copyOf(key);
    for (const [i, cursor] of cursors.entries())
      for (const [j, other] of cursors.entries())
        if (!isSame(found[i], found[j])) cursor.differsFrom.add(other);
  }
}

function needsPage({ entries, rest }: Cursor): boolean {
  return entries.length === 0 && rest !== undefined;
}

function isSame(a: Entry | undefined, b: Entry | undefined): boolean {
  if (a === b || a === undefined || b === undefined) return a === b;
  return a.kind === b.kind && equalBytes(a.value, b.value);
}

/** A skipped replica is included only if the part that was read already differs from another. */
function groupsOf(cursors: readonly Cursor[]): NodeId[][] {
  const groups: Cursor[][] = [];
  for (const cursor of cursors) {
    if (cursor.skipReason !== undefined && cursor.differsFrom.size === 0) continue;
    const group = groups.find((members) => !members.some((one) => cursor.differsFrom.has(one)));
    if (group === undefined) groups.push([cursor]);
    else group.push(cursor);
  }
  return groups.map((group) => group.map(({ node }) => node)).sort((a, b) => b.length - a.length);
}

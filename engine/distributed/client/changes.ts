// Reads the change log of a cluster (change-log/keys.ts).
//
//     check the position ──> read a page ──> commits
//                               ^    │ none
//                               └─ watch the rest of the log
//
// 1. Each page is read together with the log's header at one version. If the header still covers the
//    reader's position, no commit in between has been discarded.
// 2. Entries never change, so the pages of a large commit may come from different versions. A reader
//    therefore holds no version, and keeps no state on the servers between calls.

import { TICKS_PER_MS } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import {
  type ChangeLogStatus,
  type ChangePage,
  comparePositions,
  type Position,
  samePosition,
} from '../../lsm/change-log.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import { ByteReader } from '../../wire/byte-cursor.ts';
import { CommitAssembler, type LogHeader, logHeader, positionsIn } from '../change-log/entries.ts';
import { HEAD_PART, HEADER_KEY, LOG_SPAN, partKey } from '../change-log/keys.ts';
import type { ReadPoint } from '../messages.ts';
import { inspect } from './admin.ts';
import type { Done } from './context.ts';
import type { DatabaseClient } from './database-client.ts';
import type { HeldVersion } from './held-version.ts';
import { NO_LIMIT, type Page, type PageRange, type PageResult } from './range-read.ts';
import { type Steps, waitFor, waitForAll } from './steps.ts';

/** Why the log could not be read. */
export type LogFailure = Exclude<PageResult, Page> | { readonly outcome: 'not retained' };

/** Why the log cannot be read after a position. */
export type PositionFailure =
  | { readonly outcome: 'unknown position' }
  | { readonly outcome: 'expired'; readonly oldest: Position };

export type LogResult<T> = (T & { readonly outcome: 'ok' }) | LogFailure;

/** A page of the log, and the header at the same version. */
interface LogPage extends Page {
  readonly header: LogHeader;
  readonly readPoint: ReadPoint;
}

/** Bounds the time for which an abandoned reader keeps its watch. */
const WAIT_MS_MAX = 60_000;
const HEADER_RANGE = rangeOf({ start: HEADER_KEY, end: successor(HEADER_KEY) });

/** Returns the limits and the extent of the log. */
export function* changeLog(client: DatabaseClient): Steps<LogResult<ChangeLogStatus>> {
  const first = yield* readLatest(client, undefined);
  if (first.outcome !== 'ok') return first;
  const newest = yield* positionAt(client, first.readPoint);
  if (newest.outcome !== 'ok') return newest;
  const view = yield* inspect(client);
  if (view === undefined) return { outcome: 'no answer' };
  const bytes = view.changeLog?.bytes ?? 0;
  return { outcome: 'ok', ...first.header, newest: newest.position, bytes };
}

/** Returns the position of the last commit at or before a version. Pass `held` if it is held. */
export function* positionAt(
  client: DatabaseClient,
  readPoint: ReadPoint,
  held?: HeldVersion,
): Steps<LogResult<{ readonly position: Position }>> {
  const first = yield* readAt(client, undefined, readPoint, held);
  if (first.outcome !== 'ok') return first;
  const { oldest } = first.header;
  let range: PageRange | undefined = { ...versionsAfter(oldest), reverse: true, limit: 1 };
  while (range !== undefined) {
    const page: PageResult = yield* waitFor(reading(client, range, readPoint, held));
    if (page.outcome !== 'ok') return page;
    const position = listedIn(page, oldest).at(-1);
    if (position !== undefined) return { outcome: 'ok', position };
    range = page.rest;
  }
  return { outcome: 'ok', position: oldest };
}

/** Returns the next commits after a position. If there are none, it waits for up to `waitMs`. */
export function* readChanges(
  client: DatabaseClient,
  after: Position,
  waitMs = 0,
): Steps<LogResult<ChangePage> | PositionFailure> {
  const untilTicks = client.nowTicks + Math.ceil(Math.min(waitMs, WAIT_MS_MAX) * TICKS_PER_MS);
  const unread = yield* unreadRange(client, after);
  if (unread.outcome !== 'ok') return unread;
  const assembler = new CommitAssembler(after.log);
  for (let { range } = unread; ;) {
    const page = yield* readLatest(client, range);
    if (page.outcome !== 'ok') return page;
    const failure = checkPosition(after, page.header);
    if (failure !== undefined) return failure;
    assembler.add(page.entries);
    const commits = assembler.commits.filter((one) => comparePositions(one.position, after) > 0);
    if (commits.length > 0) return { outcome: 'ok', commits, more: page.rest !== undefined };
    if (page.rest !== undefined) range = page.rest;
    else if (!(yield* waitForWrite(client, range, page.readPoint, untilTicks)))
      return { outcome: 'ok', commits, more: false };
  }
}

/** Checks that `after` is a commit or the start of the log, and returns the keys to read. */
function* unreadRange(
  client: DatabaseClient,
  after: Position,
): Steps<LogResult<{ readonly range: PageRange }> | PositionFailure> {
  const key = partKey(after.version, HEAD_PART);
  const page = yield* readLatest(client, rangeOf({ start: key, end: successor(key) }));
  if (page.outcome !== 'ok') return page;
  const failure = checkPosition(after, page.header);
  if (failure !== undefined) return failure;
  const known = [page.header.oldest, ...listedIn(page, after)];
  const index = known.findIndex((position) => samePosition(position, after));
  if (index < 0) return { outcome: 'unknown position' };
  const later = versionsAfter(after);
  const isWithinBatch = index < known.length - 1;
  const range = isWithinBatch ? { ...later, start: partKey(after.version) } : later;
  return { outcome: 'ok', range };
}

function checkPosition(after: Position, { oldest }: LogHeader): PositionFailure | undefined {
  if (after.log !== oldest.log) return { outcome: 'unknown position' };
  return comparePositions(after, oldest) < 0 ? { outcome: 'expired', oldest } : undefined;
}

/** Reads at the latest version, and takes a newer one if a replica no longer has it. */
function* readLatest(
  client: DatabaseClient,
  range: PageRange | undefined,
): Steps<LogPage | LogFailure> {
  const giveUpAtTicks = client.nowTicks + client.totalTimeoutTicks;
  while (client.nowTicks < giveUpAtTicks) {
    const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
    if (readPoint === undefined) break;
    const page = yield* readAt(client, range, readPoint);
    if (page.outcome !== 'too old') return page;
  }
  return { outcome: 'no answer' };
}

/** Reads the header, and the first page of `range` if there is one. */
function* readAt(
  client: DatabaseClient,
  range: PageRange | undefined,
  readPoint: ReadPoint,
  held?: HeldVersion,
): Steps<LogPage | LogFailure> {
  const ranges = range === undefined ? [HEADER_RANGE] : [HEADER_RANGE, range];
  const pages = yield* waitForAll(ranges.map((one) => reading(client, one, readPoint, held)));
  const [first, page = first] = pages as [PageResult, PageResult?];
  if (first.outcome !== 'ok') return first;
  if (page.outcome !== 'ok') return page;
  let header: LogHeader | undefined;
  readBatch(first.entries, (_kind, _key, value) => {
    header = logHeader.read(new ByteReader(value));
  });
  return header === undefined ? { outcome: 'not retained' } : { ...page, header, readPoint };
}

function reading(
  client: DatabaseClient,
  range: PageRange,
  readPoint: ReadPoint,
  held: HeldVersion | undefined,
): (done: Done<PageResult>) => void {
  return (done) => client.read(range, readPoint, done, held);
}

/** Returns false if `untilTicks` arrives before the span may have changed. */
function* waitForWrite(
  client: DatabaseClient,
  span: KeySpan,
  readPoint: ReadPoint,
  untilTicks: number,
): Steps<boolean> {
  const { calls, nowTicks } = client;
  if (nowTicks >= untilTicks) return false;
  return yield* waitFor<boolean>((resume) => {
    let isOver = false;
    const end = (hasChanged: boolean): void => {
      if (isOver) return;
      isOver = true;
      calls.cancelLater(timeout);
      watch.cancel();
      resume(hasChanged);
    };
    const timeout = calls.later(nowTicks, () => end(false), untilTicks - nowTicks);
    const watch = client.watchRange(span, readPoint, () => end(true), true);
  });
}

/** Returns the positions that a page lists, if it consists of the head of a version. */
function listedIn({ entries }: Page, { log }: Position): Position[] {
  let positions: Position[] = [];
  readBatch(entries, (_kind, key, value) => {
    positions = positionsIn(log, key, new ByteReader(value));
  });
  return positions;
}

function versionsAfter({ version }: Position): PageRange {
  return rangeOf({ start: partKey(version + 1), end: LOG_SPAN.end });
}

/** Storage servers return reserved keys only in the stored form. */
function rangeOf(span: KeySpan): PageRange {
  return { ...span, reverse: false, limit: NO_LIMIT, form: 'stored' };
}

// Computes the statistics of one table: it counts and samples the rows in one scan, and then
// summarizes each column and key.
//
// Each page of the scan may come from another transaction, so the table can have any size. Rows
// that change concurrently only make the statistics approximate, which they are in any case.

import { equalBytes } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { probeRows } from '../plan/optimize/probe.ts';
import { type Entry, type KeyRange, PAUSE, rangeAfter, type Steps, scanPage } from '../requests.ts';
import { ValueReader } from '../storage/codec.ts';
import { readPart } from '../storage/key-parts.ts';
import { keyRange, prefixRange } from '../storage/keys.ts';
import type { Index, Table } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import { DETAIL_MAX, KeySample } from './distribution.ts';
import { Sample } from './sample.ts';
import { encodeDistribution, encodeStatistics } from './stored.ts';
import { identityOf, readableKeys, type Subject, subjectsOf } from './subjects.ts';

/** Runs the steps of `attempt` in a transaction, and calls it again after a transient failure. */
export type Run = <T>(attempt: (failures: number) => Steps<T>) => Steps<T>;

const PAGE_ROWS_MAX = 8192;
const PAGE_BYTES_MAX = 1 << 20;
/** The size of a table's common values and histograms together. */
const STATISTICS_BYTES = 48_000;
/** An indexed key gets this many times the values and the bytes of another column. */
const INDEXED_WEIGHT = 4;

/** Returns the encoded statistics of a table, or undefined if it is empty. */
export function* collect(
  context: SqlContext,
  table: Table,
  run: Run,
): Steps<Uint8Array | undefined> {
  const subjects = subjectsOf(table);
  const singles = subjects.flatMap(({ parts }) => (parts.length === 1 ? parts : []));
  const sample = new Sample(table, singles, context.limits.memoryBytesMax);
  let totalBytes = 0;
  const rows = yield* scanIndex(table.primaryKey, run, (entry) => {
    totalBytes += entry[1].length;
    sample.add(entry);
  });
  if (rows === 0) return undefined;

  const partialEntries = new Map<number, number>();
  const ends = new Map<string, Row>();
  for (const index of readableKeys(table)) {
    if (index.whereSql !== undefined) partialEntries.set(index.id, yield* scanIndex(index, run));
    else ends.set(identityOf(index.parts.slice(0, 1)), yield* run(() => readEnds(index)));
  }

  const sampled = sample.rows();
  const positions = new Map(singles.map((part, i) => [identityOf([part]), i]));
  const unitBytes = STATISTICS_BYTES / subjects.reduce((sum, each) => sum + weightOf(each), 0);
  const distributions: Uint8Array[] = [];
  for (const subject of subjects) {
    const at = subject.parts.map((part) => positions.get(identityOf([part])) as number);
    const key = new KeySample(sampled, at, rows);
    const keyEnds = ends.get(identityOf(subject.parts)) ?? [];
    distributions.push(encodeWithin(unitBytes * weightOf(subject), subject, key, keyEnds));
    yield PAUSE;
  }
  const probedRows = yield* run(() => probeRows(table));
  const rowBytes = Math.round(totalBytes / rows);
  return encodeStatistics(
    { rows, rowBytes, probedRows, partialEntries },
    sampled.length,
    distributions,
  );
}

/** Halves the detail of a distribution until it fits in `bytesMax`. */
function encodeWithin(bytesMax: number, subject: Subject, key: KeySample, ends: Row): Uint8Array {
  const isDetailed = subject.isIndexed || key.size <= DETAIL_MAX;
  for (let detail = isDetailed ? DETAIL_MAX : DETAIL_MAX / INDEXED_WEIGHT; ; detail >>= 1) {
    const bytes = encodeDistribution(subject.address, key.summarize(detail, ends), key.sampledRows);
    if (bytes.length <= bytesMax || detail === 0) return bytes;
  }
}

function weightOf({ isIndexed }: Subject): number {
  return isIndexed ? INDEXED_WEIGHT : 1;
}

/** Passes each entry of an index to `visit`, and returns their number. */
function* scanIndex(index: Index, run: Run, visit?: (entry: Entry) => void): Steps<number> {
  const whole = prefixRange(index.prefix);
  // The scan ends at the entry that is last now, so that it does not chase inserts.
  const [last] = yield* run(() => scanPage(index.source, whole, 1, true));
  if (last === undefined) return 0;
  const end = rangeAfter(whole, last[0]).start;
  let count = 0;
  for (let range: KeyRange | undefined = { ...whole, end }; range !== undefined;) {
    const rest: KeyRange = range;
    const page = yield* run((failures) => readPage(index, rest, PAGE_ROWS_MAX >> failures || 1));
    for (const entry of page) visit?.(entry);
    count += page.length;
    const key = page.at(-1)?.[0];
    range = key === undefined || equalBytes(key, last[0]) ? undefined : rangeAfter(rest, key);
  }
  return count;
}

function* readPage({ source }: Index, range: KeyRange, limit: number): Steps<Entry[]> {
  const bytesMax = PAGE_BYTES_MAX;
  return (yield { kind: 'scan', source, ...range, reverse: false, limit, bytesMax }) as Entry[];
}

/** Returns the least and the greatest value of an index's first part, which a sample may miss. */
function* readEnds(index: Index): Steps<Row> {
  const notNull = keyRange(index, [], { value: -Infinity, inclusive: true }) as KeyRange;
  const first = yield* scanPage(index.source, notNull, 1);
  const last = yield* scanPage(index.source, notNull, 1, true);
  const reader = new ValueReader();
  return [...first, ...last].map(([key]) => {
    reader.reset(key, index.prefix.length);
    return readPart(reader, index.parts[0]!);
  });
}

// Probes, which replace statistics for a table that has not been analyzed.
//
// A probe reads the first entries of a range. If there are more, it also reads the last ones, and
// extrapolates from the part of the key space that the two pages cover:
//
//     status = 'done'    ids 1 to 16 ............................ ids 99,985 to 100,000
//                        16 entries in 0.016% of the range, so there are about 100,000
//
// The rows that a probe of the table has read also serve as a small sample for the conditions that
// no index serves. A probe joins no read set, so its entries never become rows of the result.

import { scanRanges } from '../../query/key-ranges.ts';
import { nullRow } from '../../query/operator.ts';
import { type Entry, type KeyRange, rangeAfter, type Source, type Steps } from '../../requests.ts';
import type { Distribution } from '../../statistics/stored.ts';
import { ValueReader } from '../../storage/codec.ts';
import { readPart } from '../../storage/key-parts.ts';
import { prefixRange } from '../../storage/keys.ts';
import { rowDecoder } from '../../storage/rows.ts';
import type { Index, Table } from '../../storage/schema.ts';
import { compareValues, rowHashKey } from '../../values/compare.ts';
import { isTrue } from '../../values/convert.ts';
import type { Row } from '../../values/value.ts';
import type { Condition } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';
import { type AccessPath, type KeyCondition, readsEveryRow, termsIn } from './access-path.ts';
import type { TableFacts } from './estimate.ts';
import type { Facts, Probe } from './facts.ts';
import { positionBetween } from './interpolate.ts';
import { fixedValuesOf, isComputable, sameTerms, unlessFailing } from './terms.ts';

const PAGE_ENTRIES = 16;
const PAGE_BYTES_MAX = 256 << 10;
/** The values of a one-column primary key are usually spread evenly, so fewer of them show the size of a table. */
const TABLE_PAGE_ENTRIES = 5;
/** The number of probes for one statement, after which the remaining estimates are guesses. */
const PROBES_MAX = 100;
/** The number of values of an IN list that are probed. The others are assumed to be similar. */
const RANGES_MAX = 8;
/** The limit of an extrapolation, and its result if the keys give no clue. */
const ENTRIES_MAX = 1e7;
const ENTRIES_GUESS = 10_000;

type ProbedTerms = NonNullable<TableFacts['probed']>[number];

/**
 * Estimates the size of a table, the entries that each of the paths would read, and the share of the
 * rows that pass each of the `filters`.
 */
export function* probeTable(
  relation: Relation,
  paths: readonly AccessPath[],
  filters: readonly Condition[],
  facts: Facts,
): Steps<TableFacts | undefined> {
  if (facts.probes.size >= PROBES_MAX) return undefined;
  const table = relation.table!;
  const isShort = filters.length === 0 && table.primaryKey.parts.length === 1;
  const page = isShort ? TABLE_PAGE_ENTRIES : PAGE_ENTRIES;
  const whole = yield* probe(table.primaryKey, undefined, facts.probes, page);
  const rows = Math.max(1, whole.entries);
  const ranges = paths.filter((path) => !path.isLookup && !readsEveryRow(path));
  return {
    rows,
    rowBytes: sizeOf(whole.read) / Math.max(1, whole.read.length),
    probed: yield* probeKnownRanges(table, ranges, rows, facts),
    distributions: yield* probeDistinctValues(ranges, rows, facts),
    sampled: new Map(filters.map((each) => [each, sampleShare(each, relation, whole, facts)])),
    partialEntries: new Map(),
  };
}

/** Estimates the number of rows in a table from a few of its keys. */
export function* probeRows({ primaryKey }: Table): Steps<number> {
  return (yield* probe(primaryKey)).entries;
}

/** Probes the ranges whose bounds are known. The result starts with those of the most terms. */
function* probeKnownRanges(
  table: Table,
  paths: readonly AccessPath[],
  rows: number,
  facts: Facts,
): Steps<ProbedTerms[]> {
  const probed: ProbedTerms[] = [];
  const assumptions: Parameters<Facts['assume']>[] = [];
  for (const path of paths) {
    for (const condition of path.alternatives) {
      const index = path.storedIndex;
      const terms = termsIn(condition);
      if (probed.some((other) => other.index === index && sameTerms(other.terms, terms))) continue;
      const [ranges, usesParameters] = facts.watch(() => knownRanges(table, path, condition));
      if (ranges === undefined || facts.probes.size >= PROBES_MAX) continue;
      const entries = yield* countEntries(path.index, ranges, facts.probes);
      // Text often forms clusters. If the result is impossible, only the two limits are known.
      const plausible = entries > 3 * rows ? Math.sqrt(2 * PAGE_ENTRIES * rows) : entries;
      probed.push({ index, terms, entries: Math.min(plausible, rows) });
      const measure = (): Steps<number> =>
        countEntries(path.index, knownRanges(table, path, condition) ?? []);
      if (usesParameters) assumptions.push([entries, measure]);
    }
  }
  // While a plan reads a short range, the sizes of the long ones do not matter.
  const short = assumptions.filter(([entries]) => entries < 2 * PAGE_ENTRIES);
  for (const assumption of short.length > 0 ? short : assumptions) facts.assume(...assumption);
  return probed.sort((a, b) => b.terms.length - a.terms.length);
}

/** A value that comes from another table or a subquery is assumed to be an average one. */
function* probeDistinctValues(
  paths: readonly AccessPath[],
  rows: number,
  facts: Facts,
): Steps<Distribution[]> {
  const found = new Map<string, Distribution>();
  for (const { index, alternatives } of paths) {
    const { equalities } = alternatives[0]!;
    const name = equalities.map(({ key }) => key).join();
    const isKnown = equalities.every(({ values }) => values.every((value) => isComputable(value)));
    if (isKnown || found.has(name) || facts.probes.size >= PROBES_MAX) continue;
    const parts = index.parts.slice(0, equalities.length);
    const whole = yield* probe(index, undefined, facts.probes);
    const distinct = countDistinct(whole, parts.length, rows);
    found.set(name, { parts, distinct, nullShare: 0, common: [], histogram: [] });
  }
  return [...found.values()];
}

/** Tests a condition on the rows that a probe has read. Half a match stands for a rare one. */
function sampleShare({ test }: Condition, relation: Relation, whole: Probe, facts: Facts): number {
  const decode = rowDecoder(relation.table!, relation.usedColumns);
  const before = nullRow(relation.offset);
  const rows = whole.read.map(([key, value]) => before.concat(decode(key, value)));
  const passes = (row: Row): boolean =>
    isTrue(unlessFailing(() => test.compiled.evaluate(row)) ?? null);
  return (
    Math.max(
      0.5,
      facts.estimate(() => rows.filter(passes).length),
    ) / Math.max(1, rows.length)
  );
}

/** Returns the ranges of one alternative of a path, if computing them needs no row and no request. */
function knownRanges(
  table: Table,
  path: AccessPath,
  condition: KeyCondition,
): KeyRange[] | undefined {
  if (!termsIn(condition).every(fixedValuesOf)) return undefined;
  return scanRanges(table, { ...path, alternatives: [condition] }, []).next().value as KeyRange[];
}

function* countEntries(index: Index, ranges: KeyRange[], earlier?: Facts['probes']): Steps<number> {
  let entries = 0;
  for (const range of ranges.slice(0, RANGES_MAX))
    entries += (yield* probe(index, range, earlier)).entries;
  return entries * Math.max(1, ranges.length / RANGES_MAX);
}

/** Probes a range, by default the whole index, unless that is among the `earlier` probes. */
function* probe(
  index: Index,
  range: KeyRange = prefixRange(index.prefix),
  earlier?: Facts['probes'],
  page = PAGE_ENTRIES,
): Steps<Probe> {
  const name = earlier && `${range.start.toHex()} ${range.end.toHex()} ${page}`;
  if (name && earlier.has(name)) return earlier.get(name)!;
  const first = yield* readPage(index, range, page, false);
  const rest = first.isFull && rangeAfter(range, first.entries.at(-1)![0]);
  const last = rest ? yield* readPage(index, rest, page, true) : { entries: [], isFull: false };
  const read = [...first.entries, ...last.entries.toReversed()];
  const keys = read.map(([key]) => valuesOfKey(index, key));
  const entries = last.isFull ? extrapolate(keys, first.entries.length) : keys.length;
  if (name) earlier.set(name, { read, keys, entries });
  return { read, keys, entries };
}

/** Reads one end of a range. Unless the page is full, the range has no other entries. */
function* readPage(
  index: Index,
  range: KeyRange,
  limit: number,
  reverse: boolean,
): Steps<{ entries: Entry[]; isFull: boolean }> {
  const source: Source = { ...index.source, kind: 'statistics' };
  const bytesMax = PAGE_BYTES_MAX;
  const entries = (yield { kind: 'scan', source, ...range, reverse, limit, bytesMax }) as Entry[];
  return { entries, isFull: entries.length === limit || sizeOf(entries) > bytesMax };
}

function sizeOf(entries: readonly Entry[]): number {
  return entries.reduce((sum, [, value]) => sum + value.length, 0);
}

/** Estimates the entries in a range from the keys at its ends, of which `split` are from its start. */
function extrapolate(keys: readonly Row[], split: number): number {
  const first = keys[0]!;
  const last = keys.at(-1)!;
  const part = first.findIndex((value, at) => compareValues(value, last[at]!) !== 0);
  const positionOf = (key: Row): number =>
    positionBetween(first[part] ?? null, last[part] ?? null, key[part] ?? null) ?? NaN;
  const entriesIf = (count: number, covered: number): number =>
    covered > 0 ? Math.min(ENTRIES_MAX, 1 + (count - 1) / covered) : ENTRIES_GUESS;
  // With skewed values, one page suggests far too many entries and the other far too few.
  const product =
    entriesIf(split, positionOf(keys[split - 1]!)) *
    entriesIf(keys.length - split, 1 - positionOf(keys[split]!));
  return Math.max(keys.length, Math.round(Math.sqrt(product)));
}

/** Estimates the number of distinct values of the first `count` columns of an index. */
function countDistinct({ keys, entries }: Probe, count: number, rows: number): number {
  const seen = new Set(keys.map((key) => rowHashKey(key.slice(0, count)))).size;
  if (entries === keys.length || seen === 1) return Math.max(1, seen);
  const atMost = Math.max(seen, (rows * seen) / keys.length);
  if (seen > 2) return atMost;
  // Each page has a single value, so the runs of equal values are longer than a page.
  const [least, greatest] = [keys[0]![0], keys.at(-1)![0]];
  if (typeof least !== 'bigint' || typeof greatest !== 'bigint') return Math.sqrt(2 * atMost);
  return Math.min(atMost, Math.abs(Number(greatest - least)) + 1);
}

function valuesOfKey({ prefix, parts }: Index, key: Uint8Array): Row {
  const reader = new ValueReader();
  reader.reset(key, prefix.length);
  return parts.map((part) => readPart(reader, part));
}

// Probes, which stand in for statistics in a table that has not been analyzed.
//
// A probe reads the first entries of a range. If there are more, it also reads the last ones, and
// extrapolates from the part of the key space that the two pages cover:
//
//     status = 'done'    ids 1 to 16 ............................ ids 99,985 to 100,000
//                        16 entries in 0.016% of the range, so there are about 100,000
//
// A probe joins no read set, and its entries are never used as rows.

import { scanRanges } from '../query/key-ranges.ts';
import { type KeyRange, rangeAfter, type Source, type Steps, scanPage } from '../requests.ts';
import type { Distribution } from '../statistics/stored.ts';
import { ValueReader } from '../storage/codec.ts';
import { readPart } from '../storage/key-parts.ts';
import { prefixRange } from '../storage/keys.ts';
import type { Index, Table } from '../storage/schema.ts';
import { compareValues, rowHashKey } from '../values/compare.ts';
import type { Row } from '../values/value.ts';
import type { AccessPath, KeyCondition } from './access-path.ts';
import { fixedValuesOf, sameTerm, type Term } from './conditions.ts';
import type { TableFacts } from './estimate.ts';
import type { Facts } from './facts.ts';
import { positionBetween } from './interpolate.ts';

const PAGE_ENTRIES = 16;
/** Primary keys are usually spread evenly, so fewer of them show the size of a table. */
const TABLE_PAGE_ENTRIES = 5;
/** The number of probes for one statement, after which the remaining estimates are guesses. */
const PROBES_MAX = 100;
/** The number of values of an IN list that are probed. The others are assumed to be similar. */
const RANGES_MAX = 8;
/** The limits of an extrapolation, and its result if the keys give no clue. */
const ENTRIES_MAX = 1e7;
const ENTRIES_GUESS = 10_000;

interface Probe {
  readonly entries: number;
  /** The values of the keys that were read. */
  readonly keys: readonly Row[];
}

type ProbedTerms = NonNullable<TableFacts['probed']>[number];

/** Estimates the size of a table, and the entries that each of the paths would read. */
export function* probeTable(
  table: Table,
  paths: readonly AccessPath[],
  facts: Facts,
): Steps<TableFacts | undefined> {
  if (facts.spent.probes >= PROBES_MAX) return undefined;
  const whole = (index: Index, page?: number): Steps<Probe> =>
    probe(index, prefixRange(index.prefix), facts, page);
  const rows = Math.max(1, (yield* whole(table.primaryKey, TABLE_PAGE_ENTRIES)).entries);
  const probed: ProbedTerms[] = [];
  const distributions: Distribution[] = [];
  const assumptions: Parameters<Facts['assume']>[] = [];

  for (const path of paths) {
    if (path.isLookup || facts.spent.probes >= PROBES_MAX) continue;
    for (const condition of path.alternatives) {
      const terms = [...condition.equalities, ...condition.bounds];
      if (terms.length === 0 && path.index.whereSql === undefined) continue;
      if (probed.some((other) => isSame(other, path.storedIndex, terms))) continue;
      const [isKnown, usesParameters] = facts.watch(() => terms.every(fixedValuesOf));
      if (isKnown) {
        const measure = (): Steps<number> => countEntries(table, path, condition, facts);
        const entries = yield* measure();
        probed.push({ index: path.storedIndex, terms, entries: Math.min(entries, rows) });
        if (usesParameters) assumptions.push([entries, measure]);
        continue;
      }
      // The values come from another table or a subquery, so the best guess is an average one.
      const parts = path.index.parts.slice(0, condition.equalities.length);
      if (parts.length === 0 || distributions.some((other) => sameParts(other.parts, parts)))
        continue;
      const distinct = countDistinct(yield* whole(path.index), parts.length, rows);
      distributions.push({ parts, distinct, nullShare: 0, common: [], histogram: [] });
    }
  }

  // While a plan reads a short range, the sizes of the long ones do not matter.
  const short = assumptions.filter(([entries]) => entries < 2 * PAGE_ENTRIES);
  for (const assumption of short.length > 0 ? short : assumptions) facts.assume(...assumption);
  probed.sort((a, b) => b.terms.length - a.terms.length);
  return { rows, distributions, partialEntries: new Map(), probed };
}

function* countEntries(
  table: Table,
  path: AccessPath,
  condition: KeyCondition,
  facts: Facts,
): Steps<number> {
  // A cached plan runs this with other parameters, for which a value may fail to compute.
  if (![...condition.equalities, ...condition.bounds].every(fixedValuesOf)) return Infinity;
  const ranges = yield* scanRanges(table, { ...path, alternatives: [condition] }, []);
  let entries = 0;
  for (const range of ranges.slice(0, RANGES_MAX))
    entries += (yield* probe(path.index, range, facts)).entries;
  return entries * Math.max(1, ranges.length / RANGES_MAX);
}

function* probe(index: Index, range: KeyRange, facts: Facts, page = PAGE_ENTRIES): Steps<Probe> {
  facts.spent.probes++;
  const source: Source = { ...index.source, kind: 'statistics' };
  const first = yield* scanPage(source, range, page);
  const last =
    first.length < page
      ? []
      : yield* scanPage(source, rangeAfter(range, first.at(-1)![0]), page, true);
  const keys = [...first, ...last.toReversed()].map(([key]) => valuesOfKey(index, key));
  return { keys, entries: last.length < page ? keys.length : extrapolate(keys, page) };
}

/** Estimates the number of entries in a range from the keys of its first and its last page. */
function extrapolate(keys: readonly Row[], page: number): number {
  const first = keys[0]!;
  const last = keys.at(-1)!;
  const part = first.findIndex((value, at) => compareValues(value, last[at]!) !== 0);
  const positionOf = (key: Row): number =>
    positionBetween(first[part] ?? null, last[part] ?? null, key[part] ?? null) ?? NaN;
  const entriesIf = (covered: number): number =>
    covered > 0 ? Math.min(ENTRIES_MAX, 1 + (page - 1) / covered) : ENTRIES_GUESS;
  // With skewed values, one page suggests far too many entries and the other far too few.
  const product = entriesIf(positionOf(keys[page - 1]!)) * entriesIf(1 - positionOf(keys[page]!));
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
  return Math.min(atMost, Math.abs(Number(greatest - least)) + seen - 1);
}

function valuesOfKey({ prefix, parts }: Index, key: Uint8Array): Row {
  const reader = new ValueReader();
  reader.reset(key, prefix.length);
  return parts.map((part) => readPart(reader, part));
}

function isSame(probed: ProbedTerms, index: Index, terms: readonly Term[]): boolean {
  return (
    probed.index === index &&
    probed.terms.length === terms.length &&
    probed.terms.every((term, at) => sameTerm(term, terms[at]!))
  );
}

function sameParts(a: Distribution['parts'], b: Distribution['parts']): boolean {
  return a.length === b.length && a.every((part, at) => part === b[at]);
}

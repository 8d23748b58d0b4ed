// Chooses how to read one table: through its primary key or through which index, and which ranges.
//
// An index can answer equalities on its first columns, followed by bounds on the next one. The
// planner has no statistics. It prefers, in this order, the path that:
//
//   1. gives every column of the primary key or of a unique index, and so needs only point reads
//   2. has equalities on the most columns
//   3. has the most bounds on the next column, up to two
//   4. uses a join condition
//   5. returns rows in the order of ORDER BY, read forward or backward
//   6. is the primary key, or else an index that contains every column that the query uses
//
// An OR becomes several ranges of one index. In keyset pagination, the ranges of
// `created > 5 OR (created = 5 AND id > 70)` are adjacent, so they are read as one.

import type { Index, KeyPart, Table } from '../storage/schema.ts';
import type { Alternative, Condition, Term } from './conditions.ts';
import type { Relation } from './scope.ts';

/** Equalities on the first columns of an index, in order, and bounds on the next column. */
export interface KeyCondition {
  readonly equalities: readonly Term[];
  readonly bounds: readonly Term[];
}

export interface AccessPath {
  readonly kind: 'primary key' | 'covering index' | 'index';
  /** The index as the schema describes it. */
  readonly storedIndex: Index;
  /** The same index, with every column of its keys in `parts` (see `searchable`). */
  readonly index: Index;
  /** The path reads the keys that satisfy any of these. */
  readonly alternatives: readonly KeyCondition[];
  /** The selectivity of the ranges, by rules 1 to 3. Zero means the whole index. */
  readonly rank: number;
  /** True if every alternative gives complete keys. */
  readonly isLookup: boolean;
  /** True if the ranges depend on the outer row of a join. */
  readonly usesOuterRow: boolean;
  /** True if rows arrive in the requested order. */
  readonly isOrdered: boolean;
  readonly reverse: boolean;
}

/** One term of the order in which the query wants its rows. */
export interface OrderRequest {
  /** Undefined if the term is not a bare column. */
  readonly slot: number | undefined;
  readonly descending: boolean;
  /** Undefined if the position of NULLs does not matter. */
  readonly nullsFirst: boolean | undefined;
}

export interface PathRequest {
  readonly relation: Relation;
  readonly conditions: readonly Condition[];
  /** The relations that are read before this one. */
  readonly available: number;
  readonly order: readonly OrderRequest[];
  /** True if the query reads no other relation. */
  readonly isAlone: boolean;
}

const LOOKUP_RANK = Number.MAX_SAFE_INTEGER;
/** IN lists on several columns multiply. Further lists become filters beyond this many ranges. */
const COMBINATIONS_MAX = 1000;

export function chooseAccessPath(request: PathRequest): AccessPath {
  const { relation, conditions, available } = request;
  const table = relation.table!;
  const usable = ({ terms }: Alternative): Term[] =>
    terms.filter((term) => (term.needs & ~available) === 0);
  const terms: Term[] = [];
  const disjunctions: Term[][][] = [];
  for (const condition of conditions) {
    const alternatives = condition.alternatives(relation);
    if (alternatives.length === 1) terms.push(...usable(alternatives[0]!));
    else disjunctions.push(alternatives.map(usable));
  }

  let best = pathThrough(table.primaryKey, terms, disjunctions, request);
  if (best.isLookup && best.isOrdered) return best;
  for (const index of table.indexes) {
    // An index that is still being built lacks the entries of some rows.
    if (index.state !== 'readable') continue;
    const path = pathThrough(index, terms, disjunctions, request);
    if (isBetter(scoreOf(path), scoreOf(best))) best = path;
  }
  return best;
}

function scoreOf({ rank, usesOuterRow, isOrdered, kind }: AccessPath): number[] {
  return [rank, Number(usesOuterRow), Number(isOrdered), Number(kind !== 'index')];
}

/** Compares two lists of scores. The first difference decides. */
export function isBetter(scores: readonly number[], others: readonly number[]): boolean {
  const first = scores.findIndex((score, at) => score !== others[at]);
  return first >= 0 && scores[first]! > others[first]!;
}

function pathThrough(
  storedIndex: Index,
  terms: readonly Term[],
  disjunctions: readonly Term[][][],
  request: PathRequest,
): AccessPath {
  const { relation } = request;
  const index = searchable(relation.table!, storedIndex);
  let alternatives = [matchIndex(index, terms)];
  let rank = rankOf(index, alternatives[0]!);
  for (const disjunction of disjunctions) {
    if (rank === LOOKUP_RANK) break;
    const branches = disjunction.map((branch) => matchBranch(index, branch, terms));
    if (branches.some((branch) => branch.length === 0)) continue;
    const matches = branches.flat();
    const lowest = Math.min(...matches.map((match) => rankOf(index, match)));
    if (lowest < rank) continue;
    alternatives = matches;
    rank = lowest;
  }

  const direction = scanDirection(storedIndex, terms, request);
  return {
    kind: kindOf(storedIndex, relation),
    storedIndex,
    index,
    alternatives,
    rank,
    isLookup: rank === LOOKUP_RANK,
    usesOuterRow: alternatives.some(
      ({ equalities, bounds }) => equalities.some(needsOuterRow) || bounds.some(needsOuterRow),
    ),
    isOrdered: direction !== undefined,
    reverse: direction === 'backward',
  };
}

/** The keys of a non-unique index end with the primary key, so a range can use those columns too. */
function searchable(table: Table, index: Index): Index {
  return index.unique ? index : { ...index, parts: entryParts(table, index) };
}

/** Returns the columns that an index entry contains, in the order by which entries are sorted. */
function entryParts({ primaryKey }: Table, index: Index): readonly KeyPart[] {
  return index === primaryKey ? index.parts : [...index.parts, ...primaryKey.parts];
}

function kindOf(index: Index, { table, usedColumns }: Relation): AccessPath['kind'] {
  if (index === table!.primaryKey) return 'primary key';
  const parts = entryParts(table!, index);
  for (const used of usedColumns) if (!parts.some(({ column }) => column === used)) return 'index';
  return 'covering index';
}

function matchIndex(index: Index, terms: readonly Term[]): KeyCondition {
  const equalities: Term[] = [];
  let combinations = 1;
  for (const { column } of index.parts) {
    const candidates = terms.filter((term) => term.column === column);
    const fits = (term: Term): boolean =>
      combinations === 1 || combinations * valueCount(term) <= COMBINATIONS_MAX;
    const equality =
      candidates.find(isEquality) ??
      candidates.find((term) => term.operator === 'IN' && fits(term));
    // A column that is in both the index and the primary key appears twice, but counts once.
    if (equality !== undefined && equalities.includes(equality)) break;
    if (equality === undefined)
      return { equalities, bounds: candidates.filter((term) => term.operator !== 'IN') };
    equalities.push(equality);
    combinations *= valueCount(equality);
  }
  return { equalities, bounds: [] };
}

/** Matches one branch of an OR together with `terms`. Returns [] if the branch does not help. */
function matchBranch(index: Index, branch: Term[], terms: readonly Term[]): KeyCondition[] {
  const usesBranch = (match: KeyCondition): boolean => branch.some((term) => uses(match, term));
  const match = matchIndex(index, [...branch, ...terms]);
  if (usesBranch(match)) return [match];
  // In `a >= 5 AND (a > 5 OR b > 70)`, the bound on b narrows only the keys where a is 5.
  const inclusive = match.bounds.find(({ operator }) => operator === '>=' || operator === '<=');
  if (inclusive === undefined) return [];
  const tied = matchIndex(index, [{ ...inclusive, operator: '=' }, ...branch, ...terms]);
  const strict: Term = { ...inclusive, operator: inclusive.operator === '>=' ? '>' : '<' };
  const bounds = match.bounds.map((bound) => (bound === inclusive ? strict : bound));
  return usesBranch(tied) ? [{ equalities: match.equalities, bounds }, tied] : [];
}

function rankOf(index: Index, { equalities, bounds }: KeyCondition): number {
  // IS can match NULL, which a unique index may contain many times.
  const isComplete = index.unique && equalities.length === index.parts.length;
  if (isComplete && equalities.every((term) => term.operator !== 'IS')) return LOOKUP_RANK;
  return 3 * equalities.length + Math.min(bounds.length, 2);
}

/** Returns the direction in which an index returns rows in the requested order, if there is one. */
function scanDirection(
  index: Index,
  terms: readonly Term[],
  { relation, order, isAlone }: PathRequest,
): 'forward' | 'backward' | undefined {
  if (order.length === 0) return 'forward';
  const table = relation.table!;
  // A column has no effect on the order if it has only one value, or has already been sorted by.
  const settled = new Set(terms.filter(isEquality).map((term) => term.column));
  const parts = entryParts(table, index);
  let reverse: boolean | undefined;
  for (const { slot, descending, nullsFirst } of order) {
    // The primary key leaves no ties, unless a join repeats the row.
    if (isAlone && table.primaryKey.parts.every(({ column }) => settled.has(column))) break;
    if (slot === undefined) return undefined;
    const column = slot - relation.offset;
    if (settled.has(column)) continue;
    const part = parts.find((candidate) => !settled.has(candidate.column));
    if (part?.column !== column) return undefined;
    // An index sorts NULL as the least value, so it cannot provide ASC NULLS LAST.
    if (nullsFirst === descending && !table.columns[column]!.notNull) return undefined;
    reverse ??= descending !== part.descending;
    if (reverse !== (descending !== part.descending)) return undefined;
    settled.add(column);
  }
  return reverse ? 'backward' : 'forward';
}

/** Reports whether every row in the path's ranges passes `condition`, which then needs no filter. */
export function enforces(path: AccessPath, relation: Relation, condition: Condition): boolean {
  const alternatives = condition.alternatives(relation);
  return path.alternatives.every((match) =>
    alternatives.some(({ terms, isExact }) => isExact && terms.every((term) => uses(match, term))),
  );
}

export function termsOf({ alternatives }: AccessPath): Term[] {
  return alternatives.flatMap(({ equalities, bounds }) => [...equalities, ...bounds]);
}

/** Formats what PostgreSQL calls the index condition. Returns '' for a scan of the whole index. */
export function formatKeyConditions(table: Table, { alternatives }: AccessPath): string {
  const formatTerm = ({ column, operator, values, subquery }: Term): string => {
    const list = values.map((value) => value.format()).join(', ');
    const operand = operator === 'IN' && !subquery ? `(${list})` : list;
    return `${table.columns[column]!.name} ${operator} ${operand}`;
  };
  const texts = alternatives.map(({ equalities, bounds }) => {
    const terms = [...equalities, ...bounds].map(formatTerm);
    return terms.length > 1 && alternatives.length > 1
      ? `(${terms.join(' AND ')})`
      : terms.join(' AND ');
  });
  return [...new Set(texts)].join(' OR ');
}

function uses({ equalities, bounds }: KeyCondition, term: Term): boolean {
  return equalities.includes(term) || bounds.includes(term);
}

function isEquality({ operator }: Term): boolean {
  return operator === '=' || operator === 'IS';
}

function needsOuterRow({ needs }: Term): boolean {
  return needs !== 0;
}

function valueCount({ values, subquery }: Term): number {
  return subquery ? Infinity : values.length;
}

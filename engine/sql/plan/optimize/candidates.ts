// Lists the ways to read a stored table. They depend only on the statement and the schema, so the
// planner knows from them whether it has a choice, and needs no estimate if it has none.

import { hasSingleKey } from '../../query/key-ranges.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { Expression } from '../../syntax/ast.ts';
import { splitAt } from '../../syntax/walk.ts';
import { type Condition, splitConditions } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';
import {
  type AccessPath,
  accessPaths,
  enforces,
  type PathRequest,
  readsEveryRow,
  termsIn,
  termsOf,
} from './access-path.ts';
import { alternativesOf, includesTerms } from './terms.ts';

/** An OR that has paths for each of its sides (query/index-union.ts). */
export interface UnionCandidate {
  readonly condition: Condition;
  readonly branches: readonly {
    tests: readonly PlannedExpression[];
    paths: readonly AccessPath[];
  }[];
}

export interface Candidates {
  readonly paths: readonly AccessPath[];
  readonly unions: readonly UnionCandidate[];
}

/** @param isLimited true if the query needs only its first rows */
export function candidatesFor(request: PathRequest, isLimited: boolean): Candidates {
  let paths = accessPaths(request);
  // Nothing can be much better than reading one key.
  const point = paths.find(hasSingleKey);
  if (point?.isOrdered) return { paths: [point], unions: [] };

  // A scan of every row cannot beat a lookup of keys, unless it can stop early.
  if (paths.some(({ isLookup }) => isLookup)) paths = withoutFullScans(paths, request, isLimited);
  // A sort has to fit in memory, so a table is not scanned and sorted if an index has the order.
  if (request.scope.relations.length === 1 && paths.some(({ isOrdered }) => isOrdered))
    paths = paths.filter((path) => path.isOrdered || !readsEveryRow(path));
  const unions = request.conditions.flatMap((each) => unionFor(each, paths, request) ?? []);
  return { paths, unions };
}

/** Removes the scans of every row if an index can narrow the search, unless they can stop early. */
export function preferringIndexes(
  candidates: Candidates,
  request: PathRequest,
  isLimited: boolean,
): Candidates {
  const { paths, unions } = candidates;
  if (unions.length === 0 && paths.every(readsEveryRow)) return candidates;
  // A union has no order, so a scan that has one may be the only way to avoid a large sort.
  const keepsOrdered = isLimited || paths.every(readsEveryRow);
  return { paths: withoutFullScans(paths, request, keepsOrdered), unions };
}

function withoutFullScans(
  paths: readonly AccessPath[],
  { order }: PathRequest,
  keepsOrdered: boolean,
): AccessPath[] {
  const isKept = ({ isOrdered }: AccessPath): boolean =>
    keepsOrdered && isOrdered && order.length > 0;
  return paths.filter((path) => !readsEveryRow(path) || isKept(path));
}

function unionFor(
  condition: Condition,
  paths: readonly AccessPath[],
  request: PathRequest,
): UnionCandidate | undefined {
  const { relation, conditions, available, scope } = request;
  const { relations, compiled } = condition.test;
  const sides = splitAt('OR', condition.expression);
  if (sides.length < 2 || alternativesOf(condition, relation).length < 2) return undefined;
  if (compiled.isVolatile || relations & ~(available | relation.bit)) return undefined;
  if (paths.some((path) => enforces(path, relation, condition))) return undefined;
  if (!scope.execution.planMemory.hasRoom) return undefined;

  const others = conditions.filter((other) => other !== condition);
  const branches = sides.map((side) => {
    // The other parts could fail on a row that an earlier condition is meant to exclude.
    const own = splitConditions(side, scope).filter((part) => isOnlyTerms(part, relation));
    const ownTerms = own.flatMap((part) =>
      alternativesOf(part, relation).flatMap(({ terms }) => terms),
    );
    const found = accessPaths({ ...request, conditions: [...own, ...others], order: [] });
    const paths = found.filter((path) => termsOf(path).some((term) => ownTerms.includes(term)));
    return { tests: own.map(({ test }) => test), paths };
  });
  return branches.every((branch) => branch.paths.length > 0) ? { condition, branches } : undefined;
}

function isOnlyTerms(condition: Condition, relation: Relation): boolean {
  const isPattern = ({ kind }: Expression): boolean => kind === 'like' || kind === 'call';
  return alternativesOf(condition, relation).every(
    ({ terms, isExact }) => isExact || (terms.length > 0 && isPattern(condition.expression)),
  );
}

/** Returns every path of some candidates, including those of the sides of an OR. */
export function allPaths({ paths, unions }: Candidates): AccessPath[] {
  return [...paths, ...unions.flatMap(({ branches }) => branches.flatMap(({ paths }) => paths))];
}

/** Reports whether `other` reads every row that `path` reads, whatever the data. */
export function isWithin(path: AccessPath, other: AccessPath): boolean {
  if (other.index.whereSql !== path.index.whereSql && other.index.whereSql) return false;
  return path.alternatives.every((narrow) =>
    other.alternatives.some((wide) => includesTerms(termsIn(narrow), termsIn(wide))),
  );
}

/** Reports whether the best candidate depends on the data, because no path subsumes all others. */
export function compete({ paths, unions }: Candidates): boolean {
  const subsumes = (path: AccessPath, other: AccessPath): boolean =>
    (path.isOrdered || !other.isOrdered) && isWithin(path, other);
  const competeAmong = (list: readonly AccessPath[]): boolean =>
    list.length > 1 && !list.some((path) => list.every((other) => subsumes(path, other)));
  if (unions.length === 0) return competeAmong(paths);
  return paths.length + unions.length > 1 || unions[0]!.branches.some((b) => competeAmong(b.paths));
}

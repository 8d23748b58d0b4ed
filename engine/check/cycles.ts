// Finds the shortest dependency cycle of the most severe kind.
//
// The search adds edge kinds step by step. The kinds needed to close a cycle classify the anomaly:
//
//     ww only                 G0        the writes of two transactions are interleaved
//     ww and wr               G1c       each transaction observed the other
//     with one rw             G-single  a transaction saw a state that never existed
//     with several rw         G2        each transaction missed a write of another

import type { Dependency, DependencyKind } from './dependencies.ts';
import type { TransactionRecord } from './transaction-history.ts';

export type CycleKind = 'G0' | 'G1c' | 'G-single' | 'G2';

export interface Cycle {
  readonly kind: CycleKind;
  /** Each edge starts where the previous one ends, and the last ends where the first starts. */
  readonly edges: readonly Dependency[];
}

type Graph = ReadonlyMap<TransactionRecord, readonly Dependency[]>;

/** Returns the shortest cycle of the most severe kind, or undefined if the graph is acyclic. */
export function worstCycle(all: readonly Dependency[]): Cycle | undefined {
  const dependencies = withoutAcyclic(all);
  if (dependencies.length === 0) return undefined;
  const of = (...kinds: DependencyKind[]) =>
    dependencies.filter(({ kind }) => kinds.includes(kind));
  const writes = shortest(of('ww', 'rt'), of('ww'));
  if (writes !== undefined) return { kind: 'G0', edges: writes };
  const seen = shortest(of('ww', 'wr', 'rt'), of('ww', 'wr'));
  if (seen !== undefined) return { kind: 'G1c', edges: seen };
  const single = shortest(of('ww', 'wr', 'rt'), of('rw'));
  if (single !== undefined) return { kind: 'G-single', edges: single };
  const several = shortest(dependencies, of('rw'));
  return several && { kind: 'G2', edges: several };
}

/** Repeatedly removes transactions with no incoming or no outgoing edges, which are on no cycle. */
function withoutAcyclic(dependencies: readonly Dependency[]): readonly Dependency[] {
  let left = dependencies;
  for (;;) {
    const froms = new Set(left.map(({ from }) => from));
    const tos = new Set(left.map(({ to }) => to));
    const next = left.filter(({ from, to }) => tos.has(from) && froms.has(to));
    if (next.length === left.length) return left;
    left = next;
  }
}

/** Returns the shortest cycle that starts with an edge of `first` and continues along `edges`. */
function shortest(
  edges: readonly Dependency[],
  first: readonly Dependency[],
): readonly Dependency[] | undefined {
  const graph = Map.groupBy(edges, ({ from }) => from);
  let best: readonly Dependency[] | undefined;
  for (const edge of first) {
    const back = path(graph, edge.to, edge.from, best === undefined ? undefined : best.length - 2);
    if (back !== undefined) best = [edge, ...back];
    if (best?.length === 2) return best;
  }
  return best;
}

/** Finds the shortest path of at most `lengthMax` edges by breadth-first search. */
function path(
  graph: Graph,
  from: TransactionRecord,
  to: TransactionRecord,
  lengthMax = Number.POSITIVE_INFINITY,
): Dependency[] | undefined {
  const reachedBy = new Map<TransactionRecord, Dependency | undefined>([[from, undefined]]);
  let frontier = [from];
  for (let length = 1; length <= lengthMax && frontier.length > 0; length++) {
    const next: TransactionRecord[] = [];
    for (const edge of frontier.flatMap((at) => graph.get(at) ?? [])) {
      if (reachedBy.has(edge.to)) continue;
      reachedBy.set(edge.to, edge);
      if (edge.to === to) return pathTo(reachedBy, to);
      next.push(edge.to);
    }
    frontier = next;
  }
  return undefined;
}

function pathTo(
  reachedBy: ReadonlyMap<TransactionRecord, Dependency | undefined>,
  to: TransactionRecord,
): Dependency[] {
  const edges: Dependency[] = [];
  for (let edge = reachedBy.get(to); edge !== undefined; edge = reachedBy.get(edge.from))
    edges.push(edge);
  return edges.reverse();
}

// Detects deadlocks. A set of transactions is deadlocked exactly when the wait-for graph has a
// cycle, and aborting any transaction on the cycle breaks it.

import type { TransactionId, WaitForGraph } from './lock-manager.ts';

export interface Deadlock {
  /** Each transaction waits for the next one, and the last waits for the first. */
  readonly cycle: readonly TransactionId[];
  /** The transaction to abort. */
  readonly victim: TransactionId;
}

/**
 * Returns one deadlock, if there is any. The victim is the youngest transaction on the cycle. A
 * retry keeps its ID, so every transaction eventually becomes the oldest and is never chosen again.
 */
export function findDeadlock(graph: WaitForGraph): Deadlock | undefined {
  const path: TransactionId[] = [];
  const visited = new Set<TransactionId>();

  /** A depth-first search has found a cycle when it reaches a transaction on its own path. */
  function visit(transaction: TransactionId): TransactionId[] | undefined {
    if (path.includes(transaction)) return path.slice(path.indexOf(transaction));
    if (visited.has(transaction)) return undefined;
    visited.add(transaction);
    path.push(transaction);
    for (const blocker of graph.get(transaction) ?? []) {
      const cycle = visit(blocker);
      if (cycle) return cycle;
    }
    path.pop();
    return undefined;
  }

  for (const transaction of graph.keys()) {
    const cycle = visit(transaction);
    if (cycle) return { cycle, victim: Math.max(...cycle) };
  }
  return undefined;
}

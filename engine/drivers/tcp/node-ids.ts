// Assigns node IDs. Every server with a coordinator does so on its own, without consensus.
//
//     1 ... 9          founding coordinators       11 ... 19       their storage servers
//     20 ... 99        later coordinators
//     100 ... 32,767   later storage servers       32,768 ...      clients
//
// 1. Coordinator 3 or 23 assigns IDs that end in 3, and a new coordinator gets a last digit that no
//    other coordinator has, so two coordinators normally assign different IDs.
// 2. A server keeps its ID permanently, so an ID in the address book is never assigned again. If two
//    servers do get the same ID, their disk IDs differ and one is refused (identity/gate.ts).
// 3. Client IDs are assigned in rotation from a random start. They can still collide, for example
//    after a restart, which is harmless (routes.ts).

import type { NodeId } from '../../env/program.ts';
import type { ClusterMetadata, NodeKind } from './greeting.ts';

/** The storage server of founding coordinator N has the ID N + 10. */
export const FOUNDER_STORAGE_OFFSET = 10;
/** Limited by the number of last digits. */
export const COORDINATORS_MAX = 9;
export const CLIENT_ID_MIN: NodeId = 32_768;

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const RANGES: Readonly<Record<NodeKind, { readonly from: NodeId; readonly to: NodeId }>> = {
  coordinator: { from: 20, to: 100 },
  server: { from: 100, to: 32_760 },
  client: { from: 32_770, to: 65_530 },
};

export class NodeIds {
  readonly #digit: number;
  /** Server IDs that may not have reached the address book yet. */
  readonly #assigned = new Set<NodeId>();
  #cursor = Math.floor(Math.random() * CLIENT_ID_MIN);

  /** @param coordinator the coordinator of this server */
  constructor(coordinator: NodeId) {
    this.#digit = coordinator % 10;
  }

  /** Returns undefined if no ID is left. */
  next(kind: NodeKind, { book, coordinators }: ClusterMetadata): NodeId | undefined {
    if (kind === 'client') return this.#rotate('client', this.#digit);
    const taken = new Set([...Object.keys(book).map(Number), ...this.#assigned]);
    const digits = kind === 'server' ? [this.#digit] : freeDigits(coordinators.nodes, taken);
    const { from, to } = RANGES[kind];
    for (const digit of digits)
      for (let attempts = (to - from) / 10; attempts > 0; attempts--) {
        const id = kind === 'server' ? this.#rotate('server', digit) : to - 10 * attempts + digit;
        if (taken.has(id)) continue;
        this.#assigned.add(id);
        return id;
      }
    return undefined;
  }

  #rotate(kind: NodeKind, digit: number): NodeId {
    const { from, to } = RANGES[kind];
    return from + 10 * (this.#cursor++ % ((to - from) / 10)) + digit;
  }
}

/** The last digits that no voter has. Digits of former and future voters come last. */
function freeDigits(voters: readonly NodeId[], taken: ReadonlySet<NodeId>): number[] {
  const known = [...taken].filter((id) => id < RANGES.coordinator.to);
  const count = (digit: number): number => known.filter((id) => id % 10 === digit).length;
  const free = DIGITS.filter((digit) => !voters.some((id) => id % 10 === digit));
  return free.sort((a, b) => count(a) - count(b));
}

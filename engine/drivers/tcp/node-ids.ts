// Suggests node IDs to new processes. Every server with a coordinator does so on its own.
//
//     1 ... 9          founding coordinators       11 ... 19       their storage servers
//     22, 23, ...      later coordinators          100 ... 32,767  later storage servers
//     32,768 ...       clients
//
// 1. A server's ID is its own only once the roster in the log lists it. If two servers are offered
//    the same ID, the second one asks again (serve.ts).
// 2. Client IDs are assigned in rotation from a random start. They can still collide, for example
//    after a restart, which is harmless (routes.ts).

import { randomInt } from 'node:crypto';
import type { NodeId } from '../../env/program.ts';
import type { NodeKind } from './greeting.ts';

export const FOUNDERS_MAX = 9;
export const CLIENT_ID_MIN: NodeId = 32_768;

const COORDINATOR_OFFSET = 20;
const STORAGE_ID_MIN = 100;
const CLIENT_IDS = 32_760;

export function isClient([node = 0]: readonly NodeId[]): boolean {
  return node >= CLIENT_ID_MIN;
}

export class NodeIds {
  /** Coordinator IDs that have been offered, but may not have reached the roster yet. */
  readonly #offered = new Set<NodeId>();
  readonly #firstCoordinator: NodeId;
  #clients = randomInt(CLIENT_IDS);

  /** The first coordinator to join three founders is offered 24. */
  constructor(founders: number) {
    this.#firstCoordinator = COORDINATOR_OFFSET + founders + 1;
  }

  /** Returns undefined if no ID is left. */
  next(kind: NodeKind, isUsed: (id: NodeId) => boolean): NodeId | undefined {
    if (kind === 'client') return CLIENT_ID_MIN + (this.#clients++ % CLIENT_IDS);
    const first = kind === 'server' ? randomInt(STORAGE_ID_MIN, 32_000) : this.#firstCoordinator;
    for (let id = first; id < CLIENT_ID_MIN; id++) {
      if (isUsed(id) || this.#offered.has(id)) continue;
      if (kind === 'coordinator') this.#offered.add(id);
      return id;
    }
    return undefined;
  }
}

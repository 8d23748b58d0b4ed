// Opens a cluster as a database, by running a client in this thread on the real clock.
//
//     drive(coordinator(...)), drive(storageServer(...))     elsewhere, each with its files
//     const db = await joinCluster({ id: 100, coordinators: [1, 2, 3], channels });
//     await db.transact(async (tx) => ...);
//
// The simulator runs the same client; here drivers/driver.ts supplies its clock and network.

import { type ClientCommand, ClientProgram } from '../../distributed/client/client-program.ts';
import { type Connected, type Driven, drive } from '../../drivers/driver.ts';
import { memoryFiles } from '../../env/files-memory.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import {
  checkEncoding,
  type Encoding,
  type EncodingChoice,
  type KeyEncoding,
  type ValueEncoding,
} from '../encoding.ts';
import type { ClusterClient } from './cluster-client.ts';
import { type AddressLookup, ClusterDatabase, type Restorer } from './cluster-database.ts';
import { closed, refused, unknownOutcome } from './cluster-errors.ts';
import { PendingRequests } from './pending-requests.ts';

export type ClusterMembership<
  K extends KeyEncoding,
  V extends ValueEncoding = K & Encoding,
> = Connected & {
  /** The client's node ID, which no other client or server may have. */
  readonly id: NodeId;
  /** The voters. The caller may update the array in place when they change. */
  readonly coordinators: readonly NodeId[];
  /** The encoding of keys and values, as for `open`, or `{ keyEncoding, valueEncoding }`. */
  readonly encoding: (K & Encoding) | EncodingChoice<K, V>;
  /** A call that gets no response for this long fails with FERRIS_NO_QUORUM. Default 10 s. */
  readonly patienceMs?: number;
  /** Supplies the addresses that `status` reports. */
  readonly addressOf?: AddressLookup | undefined;
  /** Returns the nodes that have addresses. `status` looks for non-voters among them. */
  readonly knownNodes?: (() => readonly NodeId[]) | undefined;
  /** Returns the latest reason for which a server refused this client. Timeouts then quote it. */
  readonly rejection?: (() => string | undefined) | undefined;
  /** Implements `ClusterDatabase.restore`. */
  readonly restore?: Restorer | undefined;
};

const DEFAULT_TIMEOUT_MS = 10_000;

/** Returns the database that the servers store. Closing it closes the network. */
export async function joinCluster<K extends KeyEncoding, V extends ValueEncoding = K & Encoding>(
  membership: ClusterMembership<K, V>,
): Promise<ClusterDatabase<K, V>> {
  const { coordinators, network, addressOf, patienceMs = DEFAULT_TIMEOUT_MS } = membership;
  const { knownNodes } = membership;
  const encoding = checkEncoding(membership.encoding);
  const options = {
    coordinators,
    patienceTicks: patienceMs * TICKS_PER_MS,
    // Message channels never duplicate a message.
    deliversAtMostOnce: network === undefined || network.deliversAtMostOnce === true,
  };
  const driven = drive((environment) => new ClientProgram(options, environment), {
    ...membership,
    volume: await memoryFiles().mount(),
  });
  const client = { ...clientOf(driven, membership.rejection), coordinators, knownNodes };
  return new ClusterDatabase(encoding, client, () => driven.stop(), addressOf, membership.restore);
}

/** Returns the promise interface of a running `ClientProgram`. */
function clientOf(
  driven: Driven,
  rejection: (() => string | undefined) | undefined,
): ClusterClient {
  const send = (command: ClientCommand) => driven.command(command);
  const pending: PendingRequests = new PendingRequests({
    send: (id, request) => send({ id, request, respond: (value) => pending.resolve(id, value) }),
    cancel: (id) => send({ cancel: id }),
  });
  let hasEnded = false;
  driven.ended.then((error) => {
    hasEnded = true;
    pending.failAll(error ?? closed());
  });
  return {
    async request(request, signal) {
      if (hasEnded) throw closed();
      const isCommit = request.type === 'commit';
      const response = await pending.start(request, signal).response.catch((cause: unknown) => {
        // The client may have sent the commit before it stopped.
        throw isCommit ? unknownOutcome(cause) : cause;
      });
      const reason = isTimeout(response) ? rejection?.() : undefined;
      if (reason !== undefined) throw refused(reason, isCommit && response === undefined);
      return response;
    },
  };
}

/** Reports whether a response (requests.ts) means that the request reached its deadline. */
function isTimeout(response: unknown): boolean {
  const outcome = (response as { readonly outcome?: string } | undefined)?.outcome;
  if (outcome !== undefined) return outcome === 'no answer' || outcome === 'no effect';
  return response === undefined || response === 'no answer';
}

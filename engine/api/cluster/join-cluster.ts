// A cluster as a database, on real clocks: this thread is a client of servers that others run.
//
//     drive(coordinator(...)), drive(storageServer(...))     elsewhere, each with its files
//     const db = await joinCluster({ id: 100, coordinators: [1, 2, 3], channels });
//     await db.transact(async (tx) => ...);
//
// It is the client that runs in the simulator, too; drivers/driver.ts gives it the time.

import { type Connected, drive } from '../../drivers/driver.ts';
import { memoryFiles } from '../../env/files-memory.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { databaseClient } from '../../sim/workload/client-program.ts';
import { checkEncoding, type Encoding } from '../encoding.ts';
import { type AddressLookup, ClusterDatabase, type Restorer } from './cluster-database.ts';
import { closed, unknownOutcome } from './cluster-errors.ts';
import { type Question, Questions } from './pending-requests.ts';

export type ClusterMembership<D extends Encoding> = Connected & {
  /** Of this client: no other client and no server has it. */
  readonly id: NodeId;
  readonly coordinators: readonly NodeId[];
  /** As for `open`. */
  readonly encoding: D;
  /** After so long without an answer a call fails with FERRIS_NO_QUORUM. Default 10 s. */
  readonly patienceMs?: number;
  /** Supplies the addresses that `status` reports. */
  readonly addressOf?: AddressLookup | undefined;
  /** Implements `ClusterDatabase.restore`. */
  readonly restore?: Restorer | undefined;
};

const PATIENCE_MS = 10_000;

/** The database that these servers keep. Closing it closes the network. */
export async function joinCluster<D extends Encoding>(
  membership: ClusterMembership<D>,
): Promise<ClusterDatabase<D>> {
  const { coordinators, network, addressOf, patienceMs = PATIENCE_MS } = membership;
  const encoding = checkEncoding(membership.encoding);
  const questions = new Questions((command) => client.command(command));
  const program = databaseClient({
    coordinators,
    patienceTicks: patienceMs * TICKS_PER_MS,
    // Message channels never duplicate a message.
    deliversAtMostOnce: network === undefined || network.deliversAtMostOnce === true,
  });
  const client = drive(program, {
    ...membership,
    volume: await memoryFiles().mount(),
    trace: (event) => questions.hear(event),
  });
  let isOver = false;
  client.ended.then((error) => {
    isOver = true;
    questions.failAll(error ?? closed());
  });
  const ask = async (question: Question, signal?: AbortSignal) => {
    if (isOver) throw closed();
    const { answer } = questions.ask(question, signal);
    if (question.ask !== 'commit') return answer;
    // The client may have sent the commit before it stopped.
    return answer.catch((cause: unknown) => Promise.reject(unknownOutcome(cause)));
  };
  return new ClusterDatabase(encoding, ask, () => client.stop(), addressOf, membership.restore);
}

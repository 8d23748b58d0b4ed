// Measures what a safeguard costs in the challenges' cluster, by running the same requests with it
// on and off.

import {
  type CoordinatorView,
  programOf,
  RecordFrame,
  type Safeguard,
  TICKS_PER_MS,
} from '../../kit/engine.ts';
import { NETWORK_MS, SYNC_MS } from './bank.ts';
import { ANN_PAYS, CHECK, CY_PAYS, type Move, NODES } from './moves.ts';
import { Rehearsal } from './rehearsal.ts';

/** Returns the simulated time that requests take, with the safeguard on and with it off. */
function durationsMs(safeguard: Safeguard, ...moves: Move[]): [on: number, off: number] {
  const measure = (off: Safeguard | undefined): number => {
    const rehearsal = new Rehearsal(off);
    const startTicks = rehearsal.simulator.nowTicks;
    rehearsal.run(...moves);
    rehearsal.finish();
    const ends = rehearsal.state.database.transactions.map(({ endedAtTicks = 0 }) => endedAtTicks);
    return Math.round((Math.max(...ends) - startTicks) / TICKS_PER_MS);
  };
  return [measure(undefined), measure(safeguard)];
}

const COSTS: Readonly<Record<Safeguard, () => string>> = {
  'conflict detection'() {
    const [on, off] = durationsMs('conflict detection', ANN_PAYS, CY_PAYS);
    return `Two overlapping transfers take ${on} ms instead of ${off} ms, because one of them runs twice. Transfers that share no account are not delayed.`;
  },
  sync() {
    const [on, off] = durationsMs('sync', ANN_PAYS);
    return `A transfer takes ${on} ms instead of ${off} ms, on disks that sync in ${SYNC_MS} ms.`;
  },
  majority() {
    const [on, off] = durationsMs('majority', ANN_PAYS);
    return `A transfer takes ${on} ms instead of ${off} ms, because it waits for a round trip to a follower. A message takes ${NETWORK_MS} ms each way.`;
  },
  deduplication() {
    const [on, off] = durationsMs('deduplication', ANN_PAYS);
    const { simulator } = new Rehearsal(undefined);
    const sessions = programOf<CoordinatorView>(simulator, 1)?.machine?.state.sessions.size;
    return `It adds ${on - off} ms to a transfer. The cost is memory: each coordinator remembers its last decision for each client session, of which this cluster has ${sessions}.`;
  },
  'leadership check'() {
    const [on, off] = durationsMs('leadership check', CHECK);
    return `A check of the balances takes ${on} ms instead of ${off} ms, because the leader first needs a round trip to a follower.`;
  },
  checksums() {
    const rehearsal = new Rehearsal(undefined);
    const { disk } = rehearsal.simulator.node(NODES.storage[0] as number);
    const logBytes = (): number =>
      disk.namesNow.reduce(
        (sum, name) => sum + (name.endsWith('.wal') ? disk.bytesOf(name).length : 0),
        0,
      );
    const before = logBytes();
    rehearsal.run(ANN_PAYS);
    rehearsal.finish();
    const checksumBytes = RecordFrame.spans(new DataView(new ArrayBuffer(RecordFrame.size)), 0)
      .filter(({ kind }) => kind === 'checksum')
      .reduce((sum, { size }) => sum + size, 0);
    return `A transfer adds a record of ${logBytes() - before} bytes to a storage server’s log, of which ${checksumBytes} are checksums.`;
  },
};

export function costOf(safeguard: Safeguard): string {
  return COSTS[safeguard]();
}

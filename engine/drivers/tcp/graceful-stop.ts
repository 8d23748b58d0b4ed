// The first phase of stopping a server: if its coordinator is the leader, transfer leadership while
// the sockets are still open, so that the cluster does not have to wait for an election timeout.
// The decisions are made in replication/leadership-transfer.ts; this file waits for them in real time.

import { setTimeout as sleep } from 'node:timers/promises';
import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import type { NodeEnvironment } from '../../env/program.ts';
import { TRANSFER_LEADERSHIP } from '../../replication/leadership-transfer.ts';
import type { Driven } from '../driver.ts';

type CoordinatorProgram = (environment: NodeEnvironment) => CoordinatorView;

const POLL_MS = 5;
/** Bounds the wait if the election timeout is long or the coordinator fails during the transfer. */
const WAIT_MS_MAX = 2_000;
/** A client that was rejected during the transfer retries after 20 ms and needs a redirect. */
const REDIRECT_MS = 50;

export class GracefulStop {
  #coordinator: CoordinatorView | undefined;

  /** Wraps the coordinator's program so that `transferLeadership` can observe it. */
  watch(program: CoordinatorProgram): CoordinatorProgram {
    return (environment) => {
      this.#coordinator = program(environment);
      return this.#coordinator;
    };
  }

  /**
   * Resolves when the server can stop, immediately unless it is the leader. Never rejects.
   * @param driver the driver of the watched program, if the server runs a coordinator
   */
  async transferLeadership(driver: Driven | undefined): Promise<void> {
    const coordinator = this.#coordinator;
    if (driver === undefined || coordinator?.raft?.role !== 'leader') return;
    const deadlineMs = performance.now() + WAIT_MS_MAX;
    driver.command(TRANSFER_LEADERSHIP);
    do await sleep(POLL_MS);
    while (coordinator.isTransferringLeadership && performance.now() < deadlineMs);
    if (coordinator.raft?.role !== 'leader') await sleep(REDIRECT_MS);
  }
}

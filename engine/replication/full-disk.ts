// Suspends a server when its disk is full, and restarts it periodically until space is available.
//
//     serving ──disk full──> suspended ──retry delay──> recover from disk ──> serving
//
// 1. The failed step sends no messages, because they may depend on unwritten data.
// 2. A partial step can leave memory and disk inconsistent. The server therefore discards its
//    in-memory state and runs normal crash recovery (see raft-storage.ts).
// 3. A suspended server drops incoming messages, so its peers treat it as down and elect a new
//    leader if necessary. Writes are still acknowledged only once durable on a majority.
// 4. Recovery needs no free space. If the first write after it also fails, the server is suspended
//    again.
//
// A failed fsync is not retried: the state of the disk is unknown, so the server stays down.

import { isFerrisError } from '../base/errors.ts';
import type { NodeEffects, NodeInput, RunningProgram } from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';

/** A program that its wrapper can stop. */
export interface Stoppable extends RunningProgram {
  /** Closes the program's files without finishing pending work. */
  close(): void;
}

const NOTHING: NodeEffects['send'] = [];
const START: NodeInput = { type: 'start' };

/** Runs the server that `create` returns, and recreates it from its disk after FERRIS_NO_SPACE. */
export class RestartingServer<P extends Stoppable> implements RunningProgram {
  /** The running server, or undefined while suspended. */
  protected server: P | undefined;
  readonly #create: () => P;
  readonly #pauseTicks: number;
  readonly #trace: WorldTrace | undefined;
  #retryAtTicks = 0;

  /** @param pauseTicks the delay before each restart */
  constructor(create: () => P, pauseTicks: number, trace: WorldTrace | undefined) {
    this.#create = create;
    this.#pauseTicks = pauseTicks;
    this.#trace = trace;
    this.server = create();
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (this.server !== undefined) return this.#stepOrSuspend(this.server, nowTicks, input);
    if (nowTicks < this.#retryAtTicks) return { send: NOTHING, wakeAtTicks: this.#retryAtTicks };
    this.server = this.#create();
    return this.#stepOrSuspend(this.server, nowTicks, START);
  }

  #stepOrSuspend(server: P, nowTicks: number, input: NodeInput): NodeEffects {
    try {
      return server.step(nowTicks, input);
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_NO_SPACE')) throw error;
      server.close();
      this.server = undefined;
      this.#retryAtTicks = nowTicks + this.#pauseTicks;
      this.#trace?.({ type: 'replica.full', pauseTicks: this.#pauseTicks });
      return { send: NOTHING, wakeAtTicks: this.#retryAtTicks };
    }
  }
}

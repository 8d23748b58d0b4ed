// A cluster in the simulator that programs use like any database: time goes by while they wait.
//
//     const cluster = new SimulatedCluster({ seed: 7, storage: 5 });
//     const db = cluster.open('utf8');
//     await db.transact(async (tx) => ...);
//
// Every question is a command to a client inside, and time runs until it has the answer. Nothing of
// the run is kept; who wants it listens.

import { type AskCluster, ClusterBackend } from '../api/cluster/cluster-backend.ts';
import { FROM_THE_COMMIT } from '../api/cluster/cluster-database.ts';
import { unknownOutcome } from '../api/cluster/cluster-errors.ts';
import { holdIds } from '../api/cluster/cluster-holds.ts';
import { type Question, Questions } from '../api/cluster/pending-requests.ts';
import { Database } from '../api/database.ts';
import { checkEncoding, type Encoding } from '../api/encoding.ts';
import { later, sleep } from '../api/scheduling.ts';
import { FerrisError } from '../base/errors.ts';
import type { DatabaseStatus } from '../distributed/client/status.ts';
import { type SystemEntry, systemEntries } from '../distributed/coordinator/view.ts';
import { TICKS_PER_MS } from '../env/program.ts';
import type { WorldAction } from '../sim/actions.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { type DatabaseSetup, databaseWorld } from '../sim/database/database-world.ts';
import type { World } from '../sim/world.ts';
import type { WorldEvent } from '../trace/events.ts';

/** An answer is waited for in steps of this. */
const SLICE_TICKS = TICKS_PER_MS;
/** What takes longer is left to come later: a watch, say. */
const WAIT_TICKS_MAX = 60_000 * TICKS_PER_MS;

/** Values of the largest size come through; by default a link drops what is longer than 4 MiB. */
const QUEUE_BYTES_MAX = 128 << 20;

/** Between two steps of time while somebody only waits. */
const PAUSE_MS = 10;

export interface SimulatedClusterOptions extends DatabaseSetup {
  /** Everything that is left to chance comes from it. */
  readonly seed: number;
  /** Hears every event. */
  readonly trace?: ((event: WorldEvent) => void) | undefined;
  /** Hears all that is done to the world: the same actions again are the same run again. */
  readonly onAct?: ((action: WorldAction) => void) | undefined;
}

export class SimulatedCluster {
  readonly world: World;
  readonly #onAct: SimulatedClusterOptions['onAct'];
  readonly #backends: ClusterBackend[] = [];
  readonly #nextHoldId = holdIds();
  readonly #questions = new Questions((command) =>
    this.act({ do: 'command', node: FIRST_CLIENT, command }),
  );
  /** When to give up each question that is no watch. */
  readonly #urgent = new Map<number, number>();
  #isHurrying = false;
  #isWaiting = false;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor({ trace, onAct, ...setup }: SimulatedClusterOptions) {
    this.#onAct = onAct;
    this.world = databaseWorld({
      ...setup,
      network: { queueBytesMax: QUEUE_BYTES_MAX, ...setup.network },
      trace: (event) => {
        trace?.(event);
        this.#questions.hear(event);
      },
    });
  }

  /** Returns a new handle to the database. Closing a handle does not affect the others. */
  open<D extends Encoding>(encoding: D): Database<D> {
    const ask: AskCluster = (question, signal) => this.#ask(question, signal);
    const backend = new ClusterBackend('a simulated cluster', ask, undefined, this.#nextHoldId);
    this.#backends.push(backend);
    return new Database(backend.whole(), checkEncoding(encoding), undefined, FROM_THE_COMMIT);
  }

  /** How many moments are held for transactions and snapshots. */
  get heldMoments(): number {
    return this.#backends.reduce((sum, backend) => sum + backend.heldMoments, 0);
  }

  /**
   * Map, members and health as the coordinators know them, and everybody’s metrics, under `/system`.
   * @throws FERRIS_NO_QUORUM when none of them answers
   */
  async system(): Promise<SystemEntry[]> {
    const view = await this.#ask({ ask: 'inspect' });
    if (view !== undefined) return systemEntries(view as DatabaseStatus);
    const message = 'no coordinator has answered; look again when a majority of them is up';
    throw new FerrisError('FERRIS_NO_QUORUM', message);
  }

  /** Does something to it. */
  act(action: WorldAction): void {
    this.#onAct?.(action);
    this.world.act(action);
  }

  #ask(question: Question, signal?: AbortSignal): Promise<unknown> {
    const isClientUp = this.world.node(FIRST_CLIENT).program !== undefined;
    const { id, answer } = this.#questions.ask(question, signal);
    if (question.ask === 'watch') this.#letTimeGoBy();
    else {
      this.#urgent.set(id, this.world.nowTicks + WAIT_TICKS_MAX);
      this.#hurry();
    }
    if (question.ask !== 'commit' || !isClientUp) return answer;
    // The client may have sent the commit before it stopped.
    return answer.catch((cause: unknown) => Promise.reject(unknownOutcome(cause)));
  }

  /** Time goes by until all have their answers. Between two steps programs have a turn, and ask on. */
  #hurry(): void {
    if (this.#isHurrying || this.#urgent.size === 0) return;
    this.#isHurrying = true;
    later(() => {
      this.#isHurrying = false;
      const isOver = this.world.violation !== undefined;
      if (!isOver) this.act({ do: 'run', ticks: SLICE_TICKS });
      for (const [id, endTicks] of this.#urgent) {
        const isOpen = this.#questions.isOpen(id);
        if (isOpen && !isOver && this.world.nowTicks < endTicks) continue;
        this.#urgent.delete(id);
        if (isOpen) this.#questions.fail(id, clientIsDown());
      }
      this.#hurry();
    });
  }

  /** In small steps, for as long as somebody watches. */
  #letTimeGoBy(): void {
    if (this.#isWaiting || this.#questions.count === 0) return;
    this.#isWaiting = true;
    void sleep(PAUSE_MS).then(() => {
      this.#isWaiting = false;
      if (this.#questions.count > 0) this.act({ do: 'run', ticks: SLICE_TICKS * 10 });
      this.#letTimeGoBy();
    });
  }
}

function clientIsDown(): FerrisError {
  const message = 'the client is down or has stopped; restart it to go on';
  return new FerrisError('FERRIS_NO_QUORUM', message);
}

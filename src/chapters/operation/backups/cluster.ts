// A simulated cluster that retains its changes, with the client calls that the chapter needs. Each
// call runs the simulation until its result arrives.

import { sqlLayer } from '../../../../engine/sql/sim/client.ts';
import {
  administer,
  Batch,
  changeLog,
  type DatabaseClient,
  databaseWorld,
  FIRST_CLIENT,
  FIRST_STORAGE,
  type LoggedCommit,
  type Position,
  programOf,
  readChanges,
  SteppedTransaction,
  type Steps,
  type StorageView,
  startOnClient,
  TICKS_PER_MS,
  userKey,
  type World,
  type WorldEvent,
} from '../../../kit/engine.ts';

type Result = Extract<WorldEvent, { type: 'sql.result' }>;

export const SERVERS: readonly number[] = [0, 1, 2].map((index) => FIRST_STORAGE + index);
const COORDINATOR = 1;
/** Long enough to elect a leader and assign the first range. */
const STARTUP_TICKS = 500 * TICKS_PER_MS;
const TIMEOUT_TICKS = 5_000 * TICKS_PER_MS;
const RETENTION = { bytesMax: 1 << 20, ageMsMax: 24 * 3_600_000 };

export class Cluster {
  readonly #world: World;
  #result: Result | undefined;
  #onApply: (() => void) | undefined;
  /** The version of the latest transaction. */
  #committed = 0;
  #wallStepTicks = 0;

  constructor(seed: number) {
    this.#world = databaseWorld({
      seed,
      coordinators: 1,
      sql: sqlLayer(),
      trace: (event) => {
        if (event.type === 'sql.result') this.#result = event;
        if (event.type === 'transaction.end') this.#committed = event.version;
        if (event.type === 'storage.apply') this.#onApply?.();
      },
    });
    this.#world.run(STARTUP_TICKS);
  }

  get nowMs(): number {
    return (this.#world.nowTicks + this.#wallStepTicks) / TICKS_PER_MS;
  }

  /** Steps the coordinator's wall clock to a time such as `09:30`, to skip the idle hours. */
  skipTo(time: string): void {
    const wallStepTicks = Math.round(
      (Date.parse(`1970-01-01T${time}Z`) - this.nowMs) * TICKS_PER_MS,
    );
    this.#wallStepTicks += wallStepTicks;
    this.#world.act({ do: 'clock', node: COORDINATOR, wallStepTicks });
  }

  /** Runs a statement until every replica has applied it. Calls `onApply` as each one does so. */
  execute(text: string, onApply?: () => void): void {
    this.#onApply = onApply;
    this.#result = undefined;
    this.#world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'sql', text } });
    this.#until(() => this.#result !== undefined);
    const { error } = this.#result as unknown as Result;
    if (error) throw new Error(error.message);
    const version = this.#committed;
    this.#until(() => SERVERS.every((server) => this.#viewOf(server).applied >= version));
  }

  /** Reads a key from one server's own store. */
  stored(server: number, key: Uint8Array): Uint8Array | undefined {
    return this.#viewOf(server).store?.get(userKey(key));
  }

  /** Turns retention on. Returns the data, and its position if nothing writes concurrently. */
  startLog(): { data: Batch; position: Position } {
    return this.#call(function* (client) {
      yield* administer(client, { admin: 'retain', retention: RETENTION });
      const log = yield* changeLog(client);
      if (log.outcome !== 'ok') throw new Error(`no change log: ${log.outcome}`);
      const data = new Batch();
      const everything = { start: new Uint8Array(), end: undefined };
      for (const [key, value] of yield* new SteppedTransaction(client).scan(everything))
        data.put(key, value);
      return { data, position: log.newest };
    });
  }

  commitsAfter(position: Position): readonly LoggedCommit[] {
    const page = this.#call((client) => readChanges(client, position));
    if (page.outcome !== 'ok') throw new Error(`no commits: ${page.outcome}`);
    return page.commits;
  }

  #call<T>(steps: (client: DatabaseClient) => Steps<T>): T {
    const results: T[] = [];
    startOnClient(this.#world, FIRST_CLIENT, steps, (result) => results.push(result));
    this.#until(() => results.length > 0);
    return results[0] as T;
  }

  #viewOf(server: number): StorageView {
    return programOf<StorageView>(this.#world, server) as StorageView;
  }

  #until(isDone: () => boolean): void {
    const deadlineTicks = this.#world.nowTicks + TIMEOUT_TICKS;
    while (!isDone())
      if (!this.#world.step() || this.#world.nowTicks > deadlineTicks)
        throw new Error('the cluster does not respond');
  }
}

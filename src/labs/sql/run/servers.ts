// Three simulated servers and their client. Each method runs the simulation until it has a result.
//
// 1. Simulated time passes only during a call, so a transaction stays open while the reader thinks.
// 2. At most one server is down, so every commit has a known outcome.

import { type SqlResultEvent, sqlLayer } from '../../../../engine/sql/sim/client.ts';
import {
  Deployment,
  FIRST_CLIENT,
  Random,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { type Connection, SERVERS } from '../actions.ts';
import { SEED } from '../sample.ts';
import type { Backend, Call, Watched, WatchOptions, Work } from './backend.ts';
import { Observer } from './observer.ts';

/** These keep a join without a condition from exhausting the tab's memory. */
const SQL_OPTIONS = { rowsMax: 100_000, limits: { memoryBytesMax: 64 << 20 } };
const STARTUP_MS = 600;
const STATEMENT_MS_MAX = 600_000;
/** 10 Mbit/s. The simulation counts no CPU time, so only the network can make a scan slow. */
const BANDWIDTH_BYTES_PER_MS = 1_250;
/** An index build on the sample's orders has then copied some of the rows, but not most. */
const CRASH_AFTER_READS = 5;

export class LabServers implements Backend {
  readonly log: Observer = new Observer(() => this.nowMs);
  timeMs = 0;
  readonly #deployment: Deployment;
  #result: SqlResultEvent | undefined;
  #leader: number | undefined;
  #down: number | undefined;

  /** @param transactionMsMax replaces the default time limit of a transaction */
  constructor(transactionMsMax?: number) {
    const random = new Random(SEED);
    const env = { now: () => this.timeMs, random: () => random.below(2 ** 32) };
    const window = transactionMsMax ? { windowTicks: transactionMsMax * TICKS_PER_MS } : {};
    this.#deployment = new Deployment({
      seed: SEED,
      coordinator: window,
      server: window,
      sql: sqlLayer({ ...SQL_OPTIONS, env, measuresQueries: true }),
      describe: this.log.describe,
      trace: (event: WorldEvent) => {
        if (event.type === 'sql.result') this.#result = event as SqlResultEvent;
        else this.log.observe(event);
      },
    });
  }

  get nowMs(): number {
    return this.#deployment.world.nowMs;
  }

  start(): void {
    this.log.emit({ type: 'lab.ready' });
    this.#deployment.wait(STARTUP_MS);
  }

  /** Tables load at full speed, so the limit applies only while the reader's statements run. */
  setThrottled(isThrottled: boolean): void {
    const bandwidthBytesPerMs = isThrottled ? BANDWIDTH_BYTES_PER_MS : 0;
    this.#deployment.world.act({ do: 'network', options: { bandwidthBytesPerMs } });
  }

  /** Runs one statement to its end, and calls `onStep` between the simulator's steps. */
  call(connection: string, { text, parameters }: Call, onStep?: () => void): SqlResultEvent {
    this.#result = undefined;
    const command = { run: 'sql', connection, text, parameters, isExact: true };
    this.#deployment.world.act({ do: 'command', node: FIRST_CLIENT, command });
    this.#waitUntil(() => {
      onStep?.();
      return this.#result !== undefined;
    });
    return this.#result as unknown as SqlResultEvent;
  }

  /** Never yields, because the simulator's client cannot abandon a statement. */
  *watch(connection: Connection, text: string, { crashes, onRead }: WatchOptions): Work<Watched> {
    const { tally } = this.log;
    const startMs = this.nowMs;
    this.log.isWatching = true;
    const result = this.call(connection, { text }, () => {
      const isDue = crashes && tally.requestCount >= CRASH_AFTER_READS;
      if (isDue && this.#down === undefined) this.#crash(this.#leader as number);
      onRead(tally.keysRead);
    });
    this.log.isWatching = false;
    const { keysRead, indexesRead, keysByTable, requestCount: roundTrips } = tally;
    const network = { roundTrips, elapsedMs: this.nowMs - startMs };
    return { result, keysRead, indexesRead, keysByTable, network };
  }

  switchServer(verb: 'crash' | 'restart', server: number): void {
    if (verb === 'crash' && this.#down !== undefined) {
      this.log.reject(
        `Restart server ${this.#down} first. The cluster needs two of its three servers.`,
      );
    } else if (verb === 'crash') {
      this.#crash(server);
      this.#waitUntil(() => this.#leader !== undefined);
    } else if (this.#down === server) {
      this.#down = undefined;
      this.#deployment.start(server);
      this.log.emit({ type: 'lab.restart', server });
      const applied = (id: number) => this.#deployment.storage(id)?.applied ?? 0;
      const target = Math.max(...SERVERS.map(applied));
      this.#waitUntil(() => applied(server) >= target);
    } else this.log.reject(`Server ${server} is already running.`);
  }

  #crash(server: number): void {
    this.#down = server;
    if (this.#leader === server) this.#leader = undefined;
    this.#deployment.kill(server);
    this.log.emit({ type: 'lab.crash', server });
  }

  #waitUntil(condition: () => boolean): void {
    const isMet = this.#deployment.waitUntil(() => {
      const { leader } = this.#deployment;
      if (leader !== undefined && leader !== this.#leader) {
        this.#leader = leader;
        this.log.emit({ type: 'lab.leader', server: leader });
      }
      return condition();
    }, STATEMENT_MS_MAX);
    if (!isMet) throw new Error('the cluster did not finish within ten simulated minutes');
  }
}

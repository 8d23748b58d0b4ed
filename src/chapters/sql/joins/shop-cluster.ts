// The sample shop on a simulated cluster, with one client whose network traffic is measured.
//
//     client   ──╲────╱╲────╱╲────╱──      A round trip starts when the client sends a request,
//     cluster  ───╲──╱──╲──╱──╲──╱───      and ends when it has no request left in flight. Requests
//                                          that are sent together therefore count once.

import { sqlWorld } from '../../../../engine/sql/sim/client.ts';
import { FIRST_CLIENT, TICKS_PER_MS, type World, type WorldEvent } from '../../../kit/engine.ts';
import { type ShopSize, shopStatements } from '../../../kit/worlds/sql/shop.ts';

export type QueryResult = Extract<WorldEvent, { type: 'sql.result' }>;

/** Times are relative to the start of the measurement. */
export interface RoundTrip {
  readonly startTicks: number;
  /** The time at which the first request reached a server. */
  readonly arrivalTicks: number;
  readonly endTicks: number;
  /** The 1-based number of the query. */
  readonly query: number;
  /** The response that the client was waiting for. */
  readonly reads: 'version' | 'schema' | 'rows';
}

export interface Traffic {
  readonly trips: readonly RoundTrip[];
  /** The table rows and index entries that the servers returned. */
  readonly keyCount: number;
}

/** Long enough to elect a leader and assign the first range. */
const STARTUP_TICKS = 500 * TICKS_PER_MS;
const QUERY_TICKS_MAX = 2_000 * TICKS_PER_MS;

export class ShopCluster {
  readonly #world: World;
  #result: QueryResult | undefined;
  #meter = new Meter(0);

  constructor(seed: number) {
    this.#world = sqlWorld({ seed, trace: (event) => this.#observe(event) });
  }

  /** Starts the cluster and fills the tables, yielding between statements. */
  *load(size: ShopSize): Generator<void> {
    this.#world.run(STARTUP_TICKS);
    for (const statement of shopStatements(size)) {
      yield;
      this.query(statement);
    }
  }

  /** Starts a new measurement. The returned object is updated by the queries that follow. */
  measure(): Traffic {
    this.#meter = new Meter(this.#world.nowTicks);
    return this.#meter;
  }

  /** Runs one statement. Throws its error, or an error if it takes too much simulated time. */
  query(text: string): QueryResult {
    const world = this.#world;
    const deadlineTicks = world.nowTicks + QUERY_TICKS_MAX;
    this.#result = undefined;
    world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'sql', text } });
    while (this.#result === undefined && world.nowTicks < deadlineTicks) world.step();
    const result = this.#result as QueryResult | undefined;
    if (result === undefined) throw new Error('it is still running after two simulated seconds');
    if (result.error !== undefined) throw new Error(result.error.message);
    return result;
  }

  #observe(event: WorldEvent): void {
    if (event.type === 'sql.result') this.#result = event;
    // The first events are emitted before the constructor has returned.
    this.#meter.observe(event, this.#world?.nowTicks ?? 0);
  }
}

class Meter implements Traffic {
  readonly trips: RoundTrip[] = [];
  keyCount = 0;
  readonly #originTicks: number;
  #query = 0;
  #reads: RoundTrip['reads'] = 'version';
  #hasVersion = false;
  #inFlight = 0;
  #startTicks = 0;
  #arrivalTicks: number | undefined;

  constructor(originTicks: number) {
    this.#originTicks = originTicks;
  }

  observe(event: WorldEvent, nowTicks: number): void {
    const ticks = nowTicks - this.#originTicks;
    switch (event.type) {
      case 'sql.begin':
        this.#query++;
        this.#hasVersion = false;
        break;
      case 'transaction.version':
        this.#hasVersion = true;
        break;
      case 'sql.request':
        if (event.request.kind !== 'write')
          this.#reads = event.request.source.kind === 'schema' ? 'schema' : 'rows';
        break;
      case 'sql.response':
        if (this.#reads === 'rows') this.keyCount += event.found.length;
        break;
      case 'net.send':
        if (event.from === FIRST_CLIENT && this.#inFlight++ === 0) this.#startTicks = ticks;
        break;
      case 'net.deliver':
        if (event.from === FIRST_CLIENT) this.#arrivalTicks ??= ticks;
        else if (event.to === FIRST_CLIENT && --this.#inFlight === 0) this.#endTrip(ticks);
        break;
    }
  }

  #endTrip(endTicks: number): void {
    this.trips.push({
      startTicks: this.#startTicks,
      arrivalTicks: this.#arrivalTicks ?? endTicks,
      endTicks,
      query: this.#query,
      reads: this.#hasVersion ? this.#reads : 'version',
    });
    this.#arrivalTicks = undefined;
  }
}

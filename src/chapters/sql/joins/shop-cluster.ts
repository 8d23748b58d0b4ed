// The sample shop on a simulated cluster. It measures the traffic of the client that runs the SQL.
//
//     client   ──╲────╱╲────╱╲────╱──      A round trip starts when the client sends a request,
//     cluster  ───╲──╱──╲──╱──╲──╱───      and ends when it has no request left in flight. Requests
//                                          that are sent together therefore count once.

import { sqlWorld } from '../../../../engine/sql/sim/client.ts';
import { FIRST_CLIENT, TICKS_PER_MS, type World, type WorldEvent } from '../../../kit/engine.ts';
import { type ShopSize, shopStatements } from '../../../systems/sql/shop.ts';

export type QueryResult = Extract<WorldEvent, { type: 'sql.result' }>;

export interface Traffic {
  readonly tripCount: number;
  /** The table rows and index entries that the servers returned. */
  readonly keyCount: number;
}

/** Long enough to elect a leader and assign the first range. */
const STARTUP_TICKS = 500 * TICKS_PER_MS;
const QUERY_TICKS_MAX = 2_000 * TICKS_PER_MS;

export class ShopCluster {
  readonly #world: World;
  #result: QueryResult | undefined;
  #meter = new Meter();

  /** Starts the cluster and fills the tables. */
  constructor(size: ShopSize) {
    this.#world = sqlWorld({ seed: 1, trace: (event) => this.#observe(event) });
    this.#world.run(STARTUP_TICKS);
    for (const statement of shopStatements(size)) this.query(statement);
  }

  /** Starts a new measurement. The returned object is updated by the queries that follow. */
  measure(): Traffic {
    this.#meter = new Meter();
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
    this.#meter.observe(event);
  }
}

class Meter implements Traffic {
  tripCount = 0;
  keyCount = 0;
  /** The kind of the latest read. The planner's reads of statistics are not counted. */
  #kind: string | undefined;
  #inFlight = 0;

  observe(event: WorldEvent): void {
    switch (event.type) {
      case 'sql.request':
        if (event.request.kind !== 'write') this.#kind = event.request.source.kind;
        break;
      case 'sql.response':
        if (this.#kind === 'table' || this.#kind === 'index') this.keyCount += event.found.length;
        break;
      case 'net.send':
        if (event.from === FIRST_CLIENT) this.#inFlight++;
        break;
      case 'net.deliver':
        if (event.to === FIRST_CLIENT && --this.#inFlight === 0 && this.#kind !== 'statistics')
          this.tripCount++;
        break;
    }
  }
}

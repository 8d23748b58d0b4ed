// An application and a database server, as two programs on the simulator's network. The server runs
// the SQL next to its store, as PostgreSQL does, so each query is one request and one response.
//
//     application ──── SQL text ────> server
//                 <─── rows, as JSON ─

import {
  FIRST_CLIENT,
  type NodeEffects,
  type Program,
  text,
  utf8,
  World,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { ms } from '../../../kit/text/time.ts';
import { bare, keysRead } from '../../../systems/sql/events.ts';
import { shopStatements } from '../../../systems/sql/shop.ts';
import { Trial } from '../../../systems/sql/trial.ts';
import {
  METHODS,
  type MethodName,
  ORDER_COUNT,
  type Page,
  type Queries,
  type Rows,
} from './methods.ts';

/** The time that a message takes in each direction. */
export const LATENCY_TICKS = ms(1);
export const SERVER = 1;
const SHOWN_LINES = 4;
const IDLE: NodeEffects = { send: [], wakeAtTicks: undefined };

export interface LoadAction {
  readonly do: 'load';
  readonly method: MethodName;
}

export interface PageView {
  /** The first lines. A name is empty until it is loaded. */
  readonly lines: readonly { readonly id: string; readonly name: string }[];
  readonly orderCount: number;
  readonly nameCount: number;
}

export type PageEvent =
  | { readonly type: 'page.begin'; readonly method: MethodName }
  | { readonly type: 'page.request'; readonly query: string }
  /** The server has run the query, and sends its rows. */
  | { readonly type: 'page.result'; readonly rowCount: number; readonly keyCount: number }
  | { readonly type: 'page.response'; readonly page: PageView };

type Trace = Context<PageEvent>['trace'];

export class PageWorld {
  readonly #world: World;

  constructor({ seed, trace, stamp }: Context<PageEvent>) {
    this.#world = new World({
      seed,
      nodes: [
        { id: SERVER, program: server(trace) },
        { id: FIRST_CLIENT, program: application(trace) },
      ],
      network: { latency: [[1, LATENCY_TICKS, LATENCY_TICKS]] },
      stamp: (_, ticks) => stamp(0, ticks),
    });
  }

  /** Loads the page, and yields after each message. */
  *apply({ method }: LoadAction): Generator<void> {
    this.#world.act({ do: 'command', node: FIRST_CLIENT, command: method });
    while (this.#world.step()) yield;
  }
}

function server(trace: Trace): Program {
  const shop = new Trial(shopStatements({ customers: ORDER_COUNT, orders: ORDER_COUNT }));
  return () => ({
    step(_, input) {
      if (input.type !== 'message') return IDLE;
      const { result, reads } = shop.query(text(input.bytes));
      trace({ type: 'page.result', rowCount: result.rowCount, keyCount: keysRead(reads) });
      return { ...IDLE, send: [{ to: input.from, bytes: utf8(JSON.stringify(result.rows)) }] };
    },
  });
}

function application(trace: Trace): Program {
  const page: Page = new Map();
  let queries: Queries;

  function send(next: IteratorResult<string>): NodeEffects {
    if (next.done) return IDLE;
    trace({ type: 'page.request', query: next.value });
    return { ...IDLE, send: [{ to: SERVER, bytes: utf8(next.value) }] };
  }

  return () => ({
    step(_, input) {
      if (input.type === 'command') {
        const method = input.command as MethodName;
        trace({ type: 'page.begin', method });
        page.clear();
        queries = METHODS[method](page);
        return send(queries.next());
      }
      if (input.type !== 'message') return IDLE;
      const next = queries.next(JSON.parse(text(input.bytes)) as Rows);
      trace({ type: 'page.response', page: viewOf(page) });
      return send(next);
    },
  });
}

function viewOf(page: Page): PageView {
  return {
    lines: [...page].slice(0, SHOWN_LINES).map(([id, name]) => ({ id, name: bare(name) })),
    orderCount: page.size,
    nameCount: [...page.values()].filter((name) => name !== undefined).length,
  };
}

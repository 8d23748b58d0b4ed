// Records an example by running a step's solution through a scripted sequence of moves. A move that
// the solution doesn't allow throws, so an outdated example fails the build.

import type { Program } from '../../../tools/runner/harness.ts';
import type { Recording } from '../figure/recording.ts';
import type { Replay, ServerState } from '../judge/replay.ts';
import { Cluster } from '../sim/cluster.ts';
import { type ClusterEvent, FIRST_CLIENT } from '../sim/events.ts';
import type { Move } from '../sim/moves.ts';
import type { Request } from '../solutions/api.ts';

const SERVERS = 3;

/** The fields of a solution's server. */
interface Variables {
  readonly role: string;
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly commitIndex: number;
  readonly log: readonly { readonly term: number; readonly request: Request }[];
}

export interface NarratedRun {
  readonly recording: Recording;
  /** Each sentence describes a server after the first `at` events. */
  readonly steps: readonly {
    readonly caption: string;
    readonly at: number;
    readonly node: number;
  }[];
}

export class Script {
  readonly #cluster: Cluster;
  readonly #events: ClusterEvent[] = [];
  readonly #states: NonNullable<Replay['states']>[number][] = [];
  readonly #steps: NarratedRun['steps'][number][] = [];

  constructor(program: Program) {
    this.#cluster = new Cluster(program, { seed: 1, servers: SERVERS }, (event) => {
      if (event.type !== 'timer') this.#events.push(event);
    });
    for (const { id } of this.#cluster.servers) this.#apply({ do: 'start', node: id }, id);
  }

  /** Starts the part that is shown. The moves so far only set up its initial state. */
  begin(): void {
    this.#events.length = 0;
    this.#states.length = 0;
    for (const { id } of this.#cluster.servers) this.#recordState(id, -1);
  }

  fire(node: number, name: 'election' | 'heartbeat'): void {
    this.#apply({ do: 'fire', node, name }, node);
  }

  /** Delivers the newest message on a link. */
  deliver(from: number, to: number): void {
    const inFlight = [...this.#cluster.inFlight.values()];
    const message = inFlight.findLast((one) => one.from === from && one.to === to);
    this.#apply({ do: 'deliver', message: message?.id ?? -1 }, to);
  }

  /** Delivers the newest request on a link, and then its response. */
  exchange(from: number, to: number): void {
    this.deliver(from, to);
    this.deliver(to, from);
  }

  /** Sends a put of the key `x` from a new client. */
  put(to: number, value: string): void {
    const node = FIRST_CLIENT + this.#cluster.clients.size;
    this.#cluster.apply({ do: 'call', node, call: { kind: 'put', key: 'x', value } });
    this.#cluster.apply({ do: 'request', node, to });
    this.deliver(node, to);
  }

  /** Narrates the moves since the previous sentence, and highlights a server. */
  say(node: number, caption: string): void {
    // The sentence is about what has arrived, so the messages that it causes belong to the next one.
    const at = this.#events.findLastIndex(({ type }) => type !== 'send' && type !== 'applied') + 1;
    this.#steps.push({ caption, at, node });
  }

  finish(): NarratedRun {
    const recording: Recording = {
      servers: SERVERS,
      earlier: [],
      events: this.#events,
      states: this.#states,
      message: this.#steps.at(-1)?.caption ?? '',
      evidence: [],
      notes: [],
    };
    return { recording, steps: this.#steps };
  }

  #apply(move: Move, node: number): void {
    const event = this.#events.length;
    if (!this.#cluster.apply(move)) throw new Error(`Impossible move: ${JSON.stringify(move)}`);
    this.#recordState(node, event);
  }

  #recordState(node: number, event: number): void {
    const { role, currentTerm, votedFor, commitIndex, log } = this.#cluster.server(node)
      .handlers as Variables;
    const entries = log.map((entry, position) => ({ index: position + 1, ...entry }));
    const state: ServerState = { role, term: currentTerm, votedFor, commitIndex, log: entries };
    this.#states.push({ event, node, state });
  }
}

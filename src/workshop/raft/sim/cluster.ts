// A cluster that runs the reader's program, one move at a time.
//
//     const cluster = new Cluster(program, { seed: 7, servers: 3 }, (event) => { ... });
//     cluster.apply({ do: 'start', node: 1 });
//     cluster.apply({ do: 'fire', node: 1, name: 'election' });
//     cluster.apply({ do: 'deliver', message: 0 });
//
// 1. Nothing happens by itself: a message stays in flight, and a timer pending, until a move takes
//    it. Random schedules, directed schedules, replays and the live view only choose the moves.
// 2. The same program, options and moves produce the same events.
// 3. Each start of a server gets fresh module variables, so servers share no state.

import { type Program, ProgramError } from '../../../tools/runner/harness.ts';
import { ClientHost } from './client-host.ts';
import { type ClusterEvent, type EventBody, isClient, type Message } from './events.ts';
import type { Host, Surroundings } from './host.ts';
import type { ClusterOptions, Move } from './moves.ts';
import { ServerHost } from './server-host.ts';

/** Far more than any correct handler needs. */
const SENDS_PER_MOVE_MAX = 500;
const EVENTS_PER_MOVE_MAX = 5000;

/** The fields that the cluster adds to the body of an event. */
type Stamp = Exclude<keyof ClusterEvent, 'type'>;

export class Cluster implements Surroundings {
  readonly program: Program;
  readonly options: ClusterOptions;
  readonly servers: readonly ServerHost[];
  /** The clients that have been used, by ID. */
  readonly clients = new Map<number, ClientHost>();
  /** The messages in flight by ID, oldest first. */
  readonly inFlight = new Map<number, Message>();
  /** The number of messages sent so far, which is also the ID of the next one. */
  messageCount = 0;
  nowMs = 0;
  /** Adds the reader's line and stack to each event except `timer`, which is slow. */
  recordsLines = false;
  readonly #onevent: (event: ClusterEvent) => void;

  #sendsInMove = 0;
  #eventsInMove = 0;

  /** `onevent` runs in the middle of a move, so it must not call `apply`. */
  constructor(program: Program, options: ClusterOptions, onevent: (event: ClusterEvent) => void) {
    this.program = program;
    this.options = options;
    this.#onevent = onevent;
    this.servers = Array.from({ length: options.servers }, (_, i) => new ServerHost(this, i + 1));
  }

  server(id: number): ServerHost {
    return this.servers[id - 1] as ServerHost;
  }

  /** Returns a client, which is created on first use. */
  client(id: number): ClientHost {
    if (!this.clients.has(id)) this.clients.set(id, new ClientHost(this, id));
    return this.clients.get(id) as ClientHost;
  }

  host(id: number): Host {
    return isClient(id) ? this.client(id) : this.server(id);
  }

  /** Returns false if the move is impossible, such as firing a timer that is not set. */
  apply(move: Move): boolean {
    this.nowMs = Math.max(this.nowMs, move.atMs ?? 0);
    this.#sendsInMove = 0;
    this.#eventsInMove = 0;
    for (const server of this.servers) server.savesUntilCrash = move.crashAtSave ?? 0;
    if (move.do === 'deliver') return this.#deliver(move.message, move.keep);
    if (move.do === 'drop') return this.#drop(move.message);
    if (move.do === 'fire') return this.host(move.node).fire(move.name);
    if (move.do === 'call' || move.do === 'request') {
      const client = this.client(move.node);
      if ((client.call === undefined) !== (move.do === 'call')) return false;
      if (move.do === 'call') client.begin(move.call);
      else client.request(move.to);
      return true;
    }
    const server = this.server(move.node);
    if (server.isUp !== (move.do === 'crash')) return false;
    if (move.do === 'crash') server.crash();
    else server.start();
    return true;
  }

  emit(node: number, body: EventBody, line?: number): void {
    if (++this.#eventsInMove > EVENTS_PER_MOVE_MAX && body.type !== 'error')
      this.#reject(
        `One handler made more than ${EVENTS_PER_MOVE_MAX} calls to node or console. Check for a loop that never ends.`,
      );
    const event = body as EventBody & { -readonly [Key in Stamp]: ClusterEvent[Key] };
    event.node = node;
    event.atMs = this.nowMs;
    if (this.recordsLines && body.type !== 'timer') event.stack = this.program.stack();
    event.line = line ?? event.stack?.[0];
    this.#onevent(event);
  }

  send(from: number, to: number, kind: Message['kind'], json: string): void {
    const { messageSizeMax = Number.POSITIVE_INFINITY } = this.options;
    if (++this.#sendsInMove > SENDS_PER_MOVE_MAX)
      this.#reject(`One handler sent more than ${SENDS_PER_MOVE_MAX} messages.`);
    if (kind === 'peer' && json.length > messageSizeMax)
      this.#reject(
        `This message has ${json.length} characters, but the limit is ${messageSizeMax}.`,
      );
    const message = { id: this.messageCount++, from, to, kind, json };
    this.inFlight.set(message.id, message);
    this.emit(from, { type: 'send', message });
  }

  #deliver(id: number, keep = false): boolean {
    const message = this.inFlight.get(id);
    if (message === undefined) return false;
    const host = this.host(message.to);
    if (!host.isUp) return keep ? false : this.#drop(id);
    if (!keep) this.inFlight.delete(id);
    this.emit(message.to, { type: 'receive', message });
    host.receive(message);
    return true;
  }

  #drop(id: number): boolean {
    const message = this.inFlight.get(id);
    if (message === undefined) return false;
    this.inFlight.delete(id);
    this.emit(message.to, { type: 'lose', message });
    return true;
  }

  #reject(message: string): never {
    throw new ProgramError(message, this.program.line());
  }
}

// A trial: Ann saves a change on a new simulated cluster, and then a client reads it back.

import {
  type NodeEffects,
  type NodeInput,
  type NodeOptions,
  TICKS_PER_MS,
  World,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { decode, encode, type Message, Replica, type Roles } from './replica.ts';

export const [A, B, C, ANN, BOB] = [1, 2, 3, 100, 101] as const;
export const SERVERS = [A, B, C] as const;
export const [OLD, NEW] = ['Oslo', 'Rome'] as const;

export interface Settings {
  /** Reads go to the leader, or to C, which may wait for the client's or the leader's position. */
  readonly read: 'follower' | 'leader' | 'position' | 'latest';
  /** The number of servers that store a write before the leader acknowledges it. */
  readonly replicas: number;
  readonly promote: 'B' | 'C' | 'longest';
}

export interface Trial extends Settings {
  /** In an `outage`, B is down from the start. */
  readonly story: 'reload' | 'failover' | 'partition' | 'outage';
  /** The follower that lags more. Defaults to C. */
  readonly slow?: number;
}

/** A client's request and its result, which is undefined after a timeout. */
export interface Call {
  readonly client: number;
  readonly server: number;
  readonly request: Message;
  readonly response?: Message | undefined;
  readonly waitedMs?: number;
}

export type TrialEvent = Extract<WorldEvent, { type: `net.${string}` | 'node.crash' }> | OwnEvent;

/** The events that a trial adds to those of the simulator. */
export type OwnEvent =
  | { readonly type: 'trial.begin'; readonly trial: Trial }
  | { readonly type: 'trial.append'; readonly server: number; readonly value: string }
  | { readonly type: 'trial.promote'; readonly server: number }
  | ({ readonly type: 'trial.request' | 'trial.response' } & Call);

export const LATENCY_MS = 20;
/** The time that a log record takes to reach the faster and the slower follower. */
export const [FAST_MS, SLOW_MS] = [150, 400] as const;
const TIMEOUT_MS = 1000;
const fixed = (ms: number) => [[1, ms * TICKS_PER_MS, ms * TICKS_PER_MS]] as const;

/** Returns the text that a message carries in the drawing. */
function labelOf(message: Message): string {
  if ('value' in message) return message.type === 'write' ? `save ${message.value}` : message.value;
  if (message.type === 'ask') return 'position?';
  if (message.type !== 'read') return `${message.type} ${message.position}`;
  return Number(message.position) > 0 ? `read ≥ ${message.position}` : 'read';
}

export class TrialCluster {
  readonly simulator: World;
  readonly #trial: Trial;
  #trace: ((event: TrialEvent) => void) | undefined;
  #response: Message | undefined;

  /** Starts a cluster in which every server has the old value, and advances it to `startTicks`. */
  constructor(trial: Trial, context?: Context<TrialEvent>, startTicks = 0) {
    this.#trial = trial;
    this.simulator = new World({
      seed: 1,
      nodes: [...SERVERS.map((id) => this.#server(id)), this.#client(ANN), this.#client(BOB)],
      network: { latency: fixed(LATENCY_MS) },
      disk: { latency: fixed(1) },
      describe: (bytes) => ({ name: decode(bytes).type, note: labelOf(decode(bytes)) }),
      stamp: (node, ticks) => this.#trace && context?.stamp(node, ticks),
      trace: (event) => {
        if (/^net\.|^node\.crash/.test(event.type)) this.#trace?.(event as TrialEvent);
      },
    });
    this.#lead(A, [B, C]);
    this.#call(ANN, A, { type: 'write', value: OLD });
    this.simulator.run(Math.max(startTicks - this.simulator.nowTicks, TIMEOUT_MS * TICKS_PER_MS));
    this.#trace = context?.trace;
    context?.stamp(0, this.simulator.nowTicks);
    this.#trace?.({ type: 'trial.begin', trial });
  }

  /** Runs the story. Returns the last call, which is the write if that was not acknowledged. */
  run(): Call {
    const { story, read } = this.#trial;
    const apart = [
      [A, B, ANN],
      [C, BOB],
    ];
    if (story === 'partition') this.simulator.act({ do: 'partition', groups: apart });
    if (story === 'outage') this.simulator.act({ do: 'crash', node: B });
    const write = this.#call(ANN, A, { type: 'write', value: NEW });
    if (story === 'outage' || write.response?.type !== 'saved') return write;
    if (story === 'failover') {
      this.#call(ANN, A, { type: 'read', position: 0 });
      return this.#call(ANN, this.#failOver(), { type: 'read', position: 0 });
    }
    const { position: saved } = write.response;
    const position = read === 'position' ? saved : read === 'latest' ? read : 0;
    const client = story === 'partition' ? BOB : ANN;
    return this.#call(client, read === 'leader' ? A : C, { type: 'read', position });
  }

  /** Crashes the leader, which loses the records that it is still sending, and replaces it. */
  #failOver(): number {
    const { simulator } = this;
    simulator.act({ do: 'crash', node: A });
    for (const { message, from } of simulator.inFlight())
      if (from === A) simulator.act({ do: 'drop', message });
    simulator.run(LATENCY_MS * TICKS_PER_MS);
    const positionOf = (id: number) => (simulator.node(id).program as Replica).position;
    const longest = positionOf(C) > positionOf(B) ? C : B;
    const server = { B, C, longest }[this.#trial.promote];
    this.#lead(server, [server === B ? C : B]);
    this.#trace?.({ type: 'trial.promote', server });
    return server;
  }

  #lead(leader: number, followers: readonly number[]): void {
    const command: Roles = { leader, followers, replicas: this.#trial.replicas };
    for (const node of [leader, ...followers]) this.simulator.act({ do: 'command', node, command });
  }

  /** Sends a request, and runs the world until the response arrives or the client times out. */
  #call(client: number, server: number, request: Message): Call {
    const { simulator } = this;
    const startMs = simulator.nowMs;
    const endTicks = simulator.nowTicks + TIMEOUT_MS * TICKS_PER_MS;
    this.#response = undefined;
    this.#trace?.({ type: 'trial.request', client, server, request });
    simulator.act({ do: 'command', node: client, command: { server, request } });
    while (!this.#response && simulator.nextTicks <= endTicks) this.#step();
    if (!this.#response) simulator.run(endTicks - simulator.nowTicks);
    // An action without an effect, so that the next event has the current time.
    simulator.act({ do: 'run', ticks: 0 });
    const waitedMs = Math.round(simulator.nowMs - startMs);
    const call = { client, server, request, response: this.#response, waitedMs };
    this.#trace?.({ type: 'trial.response', ...call });
    return call;
  }

  /** Processes one event, and slows down the log records that it sent. */
  #step(): void {
    const { simulator } = this;
    simulator.step();
    for (const { message, to, bytes, sentAtTicks, arrivesAtTicks } of simulator.inFlight()) {
      const lagMs = to === (this.#trial.slow ?? C) ? SLOW_MS : FAST_MS;
      const ticks = sentAtTicks + lagMs * TICKS_PER_MS - arrivesAtTicks;
      if (decode(bytes).type === 'record' && ticks > 0)
        simulator.act({ do: 'delay', message, ticks });
    }
  }

  #server(id: number): NodeOptions {
    const onAppend = (value: string) => this.#trace?.({ type: 'trial.append', server: id, value });
    return { id, program: (environment) => new Replica(environment, onAppend) };
  }

  /** A client sends the message in each command, and records the response. */
  #client(id: number): NodeOptions {
    const step = (_nowTicks: number, input: NodeInput): NodeEffects => {
      if (input.type === 'message') this.#response = decode(input.bytes);
      if (input.type !== 'command') return { send: [], wakeAtTicks: undefined };
      const { server, request } = input.command as Call;
      return { send: [{ to: server, bytes: encode(request) }], wakeAtTicks: undefined };
    };
    return { id, program: () => ({ step }) };
  }
}

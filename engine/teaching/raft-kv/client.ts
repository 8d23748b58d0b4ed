// A client of the replicated key-value store, which retries each call until it gets a response.
//
//     invoke ── send to 1 ──x            send to 2 ── redirect to 3 ── send to 3 ── return
//                   └────── timeout ──────┘
//
// 1. One call is in flight at a time, and the others are queued.
// 2. Every attempt of a call has the same request number, so the call is applied at most once
//    (sessions.ts). Request numbers increase across restarts too: each run has its own range of
//    2^20, and the client persists its run number before sending anything.
// 3. After `giveUpTicks`, the outcome of a call is `unknown`: it may have taken effect, or may
//    still do so. No database client can avoid this case.
// 4. The client starts with the server that last responded, and then tries the others in turn.
// 5. A call with `via` shows what one server does. The client gives up on its earlier calls, sends
//    this one once to that server, and reports a rejection as a failure.

import { text } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import type { File } from '../../env/files.ts';
import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import { numbersOf, serverFileName } from '../../replication/file-names.ts';
import { Outbox } from '../../wire/outbox.ts';
import { type ClientCall, messageOf, parseCall, viewOf } from './calls.ts';
import { CLUSTER_CODEC, decodeMessage } from './codec.ts';
import type { ClusterMessage, Reply } from './message.ts';
import { Workload, type WorkloadOptions } from './workload.ts';

export interface ClientOptions {
  /** The servers to contact. */
  readonly servers: readonly NodeId[];
  /** The timeout for one attempt. Default 500,000. */
  readonly timeoutTicks?: number;
  /** The timeout for a call, including its retries. Default 10,000,000. */
  readonly giveUpTicks?: number;
  /** The minimum backoff after a rejection that names no leader. Default 50,000. */
  readonly retryTicks?: number;
  /** Generates calls automatically if set. */
  readonly workload?: WorkloadOptions;
}

/** The request numbers reserved for each run. */
const RUN_REQUESTS = 1 << 20;

const DEFAULTS = { timeoutTicks: 500_000, giveUpTicks: 10_000_000, retryTicks: 50_000 };

/** Returns the program for a client. */
export function client(options: ClientOptions): (environment: NodeEnvironment) => RunningProgram {
  return (environment) => new Client(options, environment);
}

/** The call in flight. */
interface PendingCall {
  readonly request: number;
  readonly call: ClientCall;
  giveUpAtTicks: number;
  attempts: number;
  /** The time of the next attempt. */
  sendAtTicks: number;
}

class Client implements RunningProgram {
  readonly #options: ClientOptions & typeof DEFAULTS;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox<ClusterMessage>;
  readonly #random: Random;
  readonly #workload: Workload | undefined;
  readonly #queue: ClientCall[] = [];
  #run: File | undefined;
  #isReady = false;
  #requests = 0;
  #current: PendingCall | undefined;
  /** The index in `servers` to try next, unless a redirect has set `#leader`. */
  #serverIndex = 0;
  #leader: NodeId = 0;
  /** The time of the workload's next call. */
  #nextCallAtTicks = 0;

  constructor(options: ClientOptions, environment: NodeEnvironment) {
    this.#options = { ...DEFAULTS, ...options };
    this.#environment = environment;
    this.#outbox = new Outbox(environment.id, CLUSTER_CODEC);
    this.#random = environment.random.fork('client');
    this.#serverIndex = this.#random.below(options.servers.length);
    const { workload } = options;
    if (workload !== undefined)
      this.#workload = new Workload(workload, environment.random.fork('workload'));
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (input.type === 'start') this.#start(nowTicks);
    else if (input.type === 'command') this.#submit(nowTicks, parseCall(input.command));
    else if (input.type === 'message') this.#onMessage(nowTicks, input.from, input.bytes);
    if (this.#isReady || this.#becomesReady()) this.#advance(nowTicks);
    return this.#outbox.take(this.#wakeAtTicks());
  }

  /** Persists a new run number. */
  #start(nowTicks: number): void {
    const { files } = this.#environment;
    const run = (numbersOf('run', files.list()).at(-1) ?? 0) + 1;
    this.#run = files.create(serverFileName('run', run));
    files.syncDirectory();
    this.#requests = (run - 1) * RUN_REQUESTS;
    if (this.#workload !== undefined)
      this.#nextCallAtTicks = nowTicks + this.#workload.pauseTicks();
  }

  #submit(nowTicks: number, call: ClientCall): void {
    if (call.via !== undefined) {
      this.#queue.length = 0;
      if (this.#current !== undefined) this.#current.giveUpAtTicks = nowTicks;
    }
    this.#queue.push(call);
  }

  #becomesReady(): boolean {
    if (!this.#environment.files.directoryDurable) return false;
    this.#run?.close();
    this.#isReady = true;
    return true;
  }

  /** Times out, starts or resends a call, whichever is due. */
  #advance(nowTicks: number): void {
    const current = this.#current;
    if (current !== undefined && nowTicks >= current.giveUpAtTicks)
      this.#return(nowTicks, 'unknown', null);
    this.#begin(nowTicks);
    const next = this.#current;
    if (next !== undefined && nowTicks >= next.sendAtTicks) this.#send(nowTicks, next);
  }

  #begin(nowTicks: number): void {
    if (this.#current !== undefined) return;
    const call = this.#queue.shift() ?? this.#nextWorkloadCall(nowTicks);
    if (call === undefined) return;
    const request = ++this.#requests;
    const giveUpAtTicks = nowTicks + this.#options.giveUpTicks;
    this.#current = { request, call, giveUpAtTicks, attempts: 0, sendAtTicks: nowTicks };
    this.#environment.trace?.({ type: 'client.invoke', request, ...viewOf(call) });
  }

  #nextWorkloadCall(nowTicks: number): ClientCall | undefined {
    if (this.#workload === undefined || nowTicks < this.#nextCallAtTicks) return undefined;
    return this.#workload.next(`${this.#environment.id}.${this.#requests + 1}`);
  }

  #send(nowTicks: number, current: PendingCall): void {
    const { servers, timeoutTicks } = this.#options;
    if (current.attempts > 0 && this.#leader === 0)
      this.#serverIndex = (this.#serverIndex + 1) % servers.length;
    const { request, call } = current;
    const to = call.via ?? (this.#leader || (servers[this.#serverIndex] as NodeId));
    const attempt = ++current.attempts;
    current.sendAtTicks = call.via === undefined ? nowTicks + timeoutTicks : current.giveUpAtTicks;
    this.#environment.trace?.({ type: 'client.send', request, to, attempt });
    this.#outbox.send(to, messageOf(call, this.#environment.id, request));
    // Follow a redirect for one attempt only, without changing the rotation. Otherwise two servers
    // that redirect to each other could capture the client forever.
    this.#leader = 0;
  }

  #onMessage(nowTicks: number, from: NodeId, bytes: Uint8Array): void {
    const message = decodeMessage(bytes, from, this.#environment.id);
    if (message?.type !== 'reply' || message.request !== this.#current?.request) return;
    const { outcome, value } = message;
    if (outcome === 'refused' && this.#current.call.via === undefined)
      this.#redirect(nowTicks, from, message);
    else {
      this.#serverIndex = Math.max(0, this.#options.servers.indexOf(from));
      this.#return(nowTicks, outcome === 'refused' ? 'failed' : outcome, value);
    }
  }

  /** Retries at the suggested leader immediately, or at the next server after a backoff. */
  #redirect(nowTicks: number, from: NodeId, { leader }: Reply): void {
    const current = this.#current as PendingCall;
    if (leader !== 0 && leader !== from) {
      this.#leader = leader;
      current.sendAtTicks = nowTicks;
      return;
    }
    const { retryTicks } = this.#options;
    current.sendAtTicks = nowTicks + this.#random.between(retryTicks, retryTicks * 2);
  }

  #return(nowTicks: number, outcome: 'ok' | 'failed' | 'unknown', bytes: Uint8Array | null): void {
    const { request } = this.#current as PendingCall;
    this.#current = undefined;
    const value = bytes === null ? null : text(bytes);
    this.#environment.trace?.({ type: 'client.return', request, outcome, value });
    if (this.#workload !== undefined)
      this.#nextCallAtTicks = nowTicks + this.#workload.pauseTicks();
  }

  #wakeAtTicks(): number | undefined {
    if (!this.#isReady) return undefined;
    const current = this.#current;
    if (current !== undefined) return Math.min(current.sendAtTicks, current.giveUpAtTicks);
    if (this.#queue.length > 0) return 0;
    return this.#workload?.isOver === false ? this.#nextCallAtTicks : undefined;
  }
}

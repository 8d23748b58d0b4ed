// The request handler of the replicated key-value store. It submits client requests to the Raft
// core, and replies once they have been applied.
//
//     request, leader     propose or read ────> ... ────> applied locally ──> reply
//     request, follower   redirected to the leader, or forwarded (`forward`)
//
// Only the server that accepted a request replies. If another leader truncates the entry, there is
// no reply. The client then times out and retries, and its session prevents a duplicate.
//
// A membership change that uses joint consensus takes two entries. The reply follows the second,
// after which the removed servers can be shut down.

import { utf8 } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { NodeId } from '../../env/program.ts';
import { decodeConfiguration } from '../../raft/configuration.ts';
import type { Answer, RaftInput } from '../../raft/effects.ts';
import type { Entry } from '../../raft/message.ts';
import type { Raft } from '../../raft/raft.ts';
import type { RequestHandler } from '../../replication/service.ts';
import type { WorldTrace } from '../../trace/events.ts';
import type { Outbox } from '../../wire/outbox.ts';
import { type Command, decodeCommand } from './commands.ts';
import type {
  ClientMessage,
  ClusterMessage,
  Configure,
  Reply,
  Request,
  Transfer,
} from './message.ts';
import { type PendingRequest, PendingRequests, type Requester } from './pending-requests.ts';
import type { Applied, StateMachine } from './state-machine.ts';

/** Options for serving clients. */
export interface HandlerOptions {
  /** Forward requests to the leader instead of redirecting the client. Default false. */
  readonly forward: boolean;
  /** Serve reads with ReadIndex (`index`) or with a log entry each (`log`). Default `index`. */
  readonly reads: 'index' | 'log';
}

export class ClientRequestHandler implements RequestHandler<StateMachine, ClientMessage> {
  /** This handler has no timers. */
  readonly wakeAtTicks = Number.POSITIVE_INFINITY;
  readonly #options: HandlerOptions;
  readonly #outbox: Outbox<ClusterMessage>;
  readonly #trace: WorldTrace | undefined;
  readonly #requests = new PendingRequests();

  constructor(
    options: HandlerOptions,
    outbox: Outbox<ClusterMessage>,
    trace: WorldTrace | undefined,
  ) {
    this.#options = options;
    this.#outbox = outbox;
    this.#trace = trace;
  }

  wake(): void {}

  /** Submits a request to the Raft core. */
  onMessage(raft: Raft, nowTicks: number, from: NodeId, message: ClientMessage): void {
    if (message.type === 'request') this.#request(raft, nowTicks, from, message);
    else if (message.type === 'configure') this.#configure(raft, nowTicks, from, message);
    else if (message.type === 'transfer') this.#transfer(raft, nowTicks, from, message);
  }

  /** Handles the Raft core's response to a submitted request. */
  answered(raft: Raft, answer: Answer): void {
    if (answer.type === 'forwarded') return;
    const waiting = this.#requests.take(answer.context);
    if (waiting === undefined) return;
    if (answer.type === 'refused') {
      this.#requests.forget(waiting);
      if (answer.absent === undefined) this.#refuse(raft, waiting);
      else this.#reply(raft, waiting, 'failed', utf8(withoutMajority(answer.absent).message));
    } else if (answer.type === 'readable' && waiting.kind === 'read') {
      this.#requests.readableAt(answer.index, waiting);
    } else if (answer.type === 'proposed' && waiting.kind === 'change') {
      this.#requests.changeAt(answer.index, answer.term, waiting);
    }
  }

  /** Replies to the command or membership change that an applied entry completes. */
  applied(raft: Raft, entry: Entry, applied: Applied | undefined, state: StateMachine): void {
    if (applied === undefined) {
      this.#changed(raft, entry);
      return;
    }
    const { client, request, duplicate, call, answer } = applied;
    const { index, term } = entry;
    const { stateHash } = state;
    this.#trace?.({
      type: 'replica.apply',
      index,
      term,
      client,
      request,
      duplicate,
      call,
      stateHash,
    });
    const requester = this.#requests.applied(client, request);
    if (requester !== undefined && answer !== undefined)
      this.#reply(raft, requester, answer.outcome, answer.value);
  }

  /** Serves the reads whose read index has been applied. */
  settled(raft: Raft, state: StateMachine): void {
    for (const read of this.#requests.readable(state.appliedIndex))
      this.#reply(raft, read, 'ok', state.get(read.key) ?? null);
  }

  /** Checks whether a no-op or configuration entry completes a membership change. */
  #changed(raft: Raft, { index, term, kind, data }: Entry): void {
    const left = kind === 'configuration' ? this.#requests.left() : undefined;
    if (left !== undefined) this.#reply(raft, left, 'ok', null);
    const requester = this.#requests.changed(index, term);
    if (requester === undefined) return;
    if (!requester.isOwn) this.#refuse(raft, requester);
    else if (decodeConfiguration(data).autoLeave) this.#requests.awaitLeaveJoint(requester);
    else this.#reply(raft, requester, 'ok', null);
  }

  #request(raft: Raft, nowTicks: number, from: NodeId, { command }: Request): void {
    const decoded = readCommand(command);
    if (decoded === undefined) return;
    const { client, request, call, key } = decoded;
    if (raft.role !== 'leader' && !this.#options.forward) {
      this.#refuse(raft, { from, request });
    } else if (call === 'get' && this.#options.reads === 'index') {
      const context = this.#requests.add({ kind: 'read', from, request, key });
      raft.step(nowTicks, { type: 'read', context });
    } else {
      const context = this.#requests.add({ kind: 'command', from, request, client });
      raft.step(nowTicks, { type: 'propose', context, data: command });
    }
  }

  #configure(raft: Raft, nowTicks: number, from: NodeId, { request, change }: Configure): void {
    const requester: PendingRequest = { kind: 'change', from, request };
    if (raft.role !== 'leader') {
      this.#refuse(raft, requester);
      return;
    }
    const context = this.#requests.add(requester);
    const input = { type: 'configure', context, change } as const;
    if (!this.#tryStep(raft, nowTicks, input, requester)) this.#requests.take(context);
  }

  /** Replies as soon as the transfer has started, without waiting for it to succeed. */
  #transfer(raft: Raft, nowTicks: number, from: NodeId, { request, to }: Transfer): void {
    const requester = { from, request };
    if (raft.role !== 'leader') this.#refuse(raft, requester);
    else if (this.#tryStep(raft, nowTicks, { type: 'transfer', to }, requester))
      this.#reply(raft, requester, 'ok', null);
  }

  /** Steps the core. If the input is invalid, replies with the error and returns false. */
  #tryStep(raft: Raft, nowTicks: number, input: RaftInput, requester: Requester): boolean {
    try {
      raft.step(nowTicks, input);
      return true;
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) throw error;
      this.#reply(raft, requester, 'failed', utf8(error.message));
      return false;
    }
  }

  /** Rejects a request, and redirects the client unless this server is the leader itself. */
  #refuse(raft: Raft, { from, request }: Requester): void {
    const { role, leader: known } = raft;
    const leader = role === 'leader' ? 0 : known;
    this.#outbox.send(from, { type: 'reply', request, outcome: 'refused', leader, value: null });
  }

  #reply(
    raft: Raft,
    { from, request }: Requester,
    outcome: Reply['outcome'],
    value: Uint8Array | null,
  ): void {
    const { leader } = raft;
    this.#outbox.send(from, { type: 'reply', request, outcome, leader, value });
  }
}

/** The error for a membership change after which nothing could be committed. */
function withoutMajority(absent: readonly NodeId[]): FerrisError {
  const servers =
    absent.length === 1 ? `server ${absent} does not` : `servers ${absent.join(', ')} do not`;
  return new FerrisError(
    'FERRIS_NO_QUORUM',
    `membership change rejected: ${servers} respond, so the new voters would lack a majority; start all of them, or choose other voters`,
  );
}

/** Decodes a command, or returns undefined if it is malformed. */
function readCommand(bytes: Uint8Array): Command | undefined {
  try {
    return decodeCommand(bytes);
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}

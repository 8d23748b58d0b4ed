// The client requests that a server has accepted but not yet responded to.
//
//     command   proposed ──────────────> applied: reply      one per client
//     read      requested ─> read index ─> applied: reply    queued until then
//     change    proposed ──────────────> applied: reply      keyed by the entry's index
//               ... joint ────> left ──> applied: reply      kept until then
//
// 1. A request gets at most one reply from this server, and none if the server loses track of it.
//    The client then retries, and its session supplies the result.
// 2. Pending commands are bounded by the number of clients rather than by their retries, because a
//    client's next request replaces its previous one.

import type { NodeId } from '../../env/program.ts';
import type { LogIndex, Term } from '../../raft/message.ts';

/** The client and request number to reply to. */
export interface Requester {
  readonly from: NodeId;
  readonly request: number;
}

/** A request that was submitted to the Raft core under a context number. */
export type PendingRequest = Requester &
  (
    | { readonly kind: 'command'; readonly client: number }
    | { readonly kind: 'read'; readonly key: Uint8Array }
    | { readonly kind: 'change' }
  );
type Read = Extract<PendingRequest, { kind: 'read' }>;

export class PendingRequests {
  #context = 0;
  readonly #contexts = new Map<number, PendingRequest>();
  readonly #commands = new Map<number, Requester>();
  readonly #changes = new Map<LogIndex, Requester & { readonly term: Term }>();
  /** The change whose joint configuration is applied. The next configuration completes it. */
  #leaving: Requester | undefined;
  #reads: { readonly read: Read; readonly index: LogIndex }[] = [];

  /** Registers a request, and returns its context for the Raft core. */
  add(waiting: PendingRequest): number {
    const context = ++this.#context;
    this.#contexts.set(context, waiting);
    if (waiting.kind === 'command') this.#commands.set(waiting.client, waiting);
    return context;
  }

  /** Removes and returns the request with this context. */
  take(context: number): PendingRequest | undefined {
    const waiting = this.#contexts.get(context);
    this.#contexts.delete(context);
    return waiting;
  }

  /** Drops a command that the Raft core has rejected. */
  forget(waiting: PendingRequest): void {
    if (waiting.kind !== 'command') return;
    if (this.#commands.get(waiting.client)?.request === waiting.request)
      this.#commands.delete(waiting.client);
  }

  /** Removes and returns the requester of an applied command, if there is one. */
  applied(client: number, request: number): Requester | undefined {
    const requester = this.#commands.get(client);
    if (requester?.request !== request) return undefined;
    this.#commands.delete(client);
    return requester;
  }

  changeAt(index: LogIndex, term: Term, { from, request }: Requester): void {
    this.#changes.set(index, { from, request, term });
  }

  /** Removes and returns the change proposed at `index`. `isOwn` is false if it was overwritten. */
  changed(index: LogIndex, term: Term): (Requester & { readonly isOwn: boolean }) | undefined {
    const change = this.#changes.get(index);
    if (change === undefined) return undefined;
    this.#changes.delete(index);
    return { from: change.from, request: change.request, isOwn: change.term === term };
  }

  /** Waits for a joint configuration to be left. No other change can intervene. */
  awaitLeaveJoint({ from, request }: Requester): void {
    this.#leaving = { from, request };
  }

  /** Removes and returns the change that a newly applied configuration completes. */
  left(): Requester | undefined {
    const requester = this.#leaving;
    this.#leaving = undefined;
    return requester;
  }

  /** Queues a read until `index` is applied. */
  readableAt(index: LogIndex, read: Read): void {
    this.#reads.push({ read, index });
  }

  /** Removes and returns the reads that can be served with `index` applied. */
  readable(index: LogIndex): readonly Read[] {
    if (this.#reads.length === 0) return [];
    const ready = this.#reads.filter((waiting) => waiting.index <= index);
    if (ready.length > 0) this.#reads = this.#reads.filter((waiting) => waiting.index > index);
    return ready.map(({ read }) => read);
  }
}

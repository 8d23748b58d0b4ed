// The calls of a tab that have not been answered, which outlive the owner that they were sent to.
//
//                    not sent yet    sent; owner said goodbye    sent; the link broke
//     read, watch    sent later      sent again                  sent again
//     write          sent later      sent again                  in doubt
//
// On the next connection, the store's receipts (local/receipts.ts) settle each write that is in
// doubt. It resolves if it was applied, is sent again if it was not, and fails with
// FERRIS_UNKNOWN_OUTCOME if there are no receipts. No write is therefore applied twice. Calls are
// sent in the order in which they were made.

import type { Backend, Ticket, WatchId, WriterReceipts } from '../backend.ts';
import type { PendingWrite } from '../worker/last-writes.ts';
import { unknownOutcome } from './errors.ts';

type Send<T> = (backend: Backend, ticket?: Ticket) => Promise<T>;

interface Call {
  readonly kind: 'read' | 'write' | 'watch';
  readonly number: number;
  readonly send: Send<unknown>;
  /** Returns the result of a write that was applied at this sequence number. */
  readonly resultAt: ((sequence: number) => unknown) | undefined;
  readonly contents: PendingWrite | undefined;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
  /** The connection on which the call may have taken effect. */
  sentTo: Backend | undefined;
}

export class PendingCalls {
  /** The calls in order. A watch is keyed by its ID if it has one, and any other call by itself. */
  readonly #calls = new Map<Call | WatchId, Call>();
  /** The writes among them. */
  readonly #writes = new Set<Call>();
  readonly #writer: string;
  readonly #onRequest: () => void;
  /** The connection to the current owner. */
  #backend: Backend | undefined;
  #refusal: { readonly error: unknown } | undefined;
  #lastNumber = 0;
  /** False while the doubts are being settled, and after `pause`. */
  #isSending = false;
  #isPaused = false;
  #isClosed = false;

  /** @param onRequest called for each new call */
  constructor(writer: string, onRequest: () => void) {
    this.#writer = writer;
    this.#onRequest = onRequest;
  }

  get backend(): Backend | undefined {
    return this.#backend;
  }

  get isEmpty(): boolean {
    return this.#calls.size === 0;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** True if a read or write is pending. Watches are expected to wait. */
  get isWaiting(): boolean {
    for (const { kind } of this.#calls.values()) if (kind !== 'watch') return true;
    return false;
  }

  /** The writes that are waiting for an owner, or none if they follow a write that is in doubt. */
  get unsentWrites(): PendingWrite[] {
    const writes = [...this.#writes];
    if (this.#backend !== undefined || writes.some(({ sentTo }) => sentTo)) return [];
    return writes.flatMap(({ contents }) => contents ?? []);
  }

  /** Makes a call that is safe to repeat. */
  read<T>(send: Send<T>): Promise<T> {
    return this.#add('read', send);
  }

  /** Like `read`, but a call that is prepared to wait also outlasts an owner that does not respond. */
  follow<T>(send: Send<T>, waitMs: number): Promise<T> {
    return this.#add(waitMs > 0 ? 'watch' : 'read', send);
  }

  /** @param resultAt omit it if `send` does not pass the ticket on */
  write<T>(send: Send<T>, resultAt?: (sequence: number) => T, contents?: PendingWrite): Promise<T> {
    return this.#add('write', send, undefined, resultAt, contents);
  }

  watch(id: WatchId, send: Send<void>): Promise<void> {
    return this.#add('watch', send, id);
  }

  cancelWatch(id: WatchId): void {
    this.#calls.get(id)?.resolve(undefined as never);
    if (this.#calls.delete(id)) this.#backend?.cancelWatch(id);
  }

  async connect(backend: Backend): Promise<void> {
    this.#backend = backend;
    this.#isSending = false;
    if ([...this.#writes].some((write) => write.sentTo !== undefined)) {
      const receipts = await backend.receiptsOf?.(this.#writer).catch(() => undefined);
      if (this.#backend !== backend) return;
      this.#settleDoubts(receipts);
    }
    this.#isSending = !this.#isPaused;
    for (const [key, call] of this.#calls) if (this.#isSending) void this.#send(backend, key, call);
  }

  /** Sends no more calls to the current owner. */
  pause(): void {
    this.#isPaused = true;
    this.#isSending = false;
  }

  /** @param isOrderly true if it is certain that the current owner applied no unanswered write */
  disconnect(isOrderly: boolean): void {
    for (const write of this.#writes)
      if (isOrderly && write.sentTo === this.#backend) write.sentTo = undefined;
    this.#backend = undefined;
    this.#isPaused = false;
    if (!this.#isClosed) this.#refusal = undefined;
  }

  /** Rejects the reads and writes that are waiting for an owner. Watches continue to wait. */
  fail(error: unknown): void {
    if (this.#backend === undefined) this.#rejectAll(['read', 'write'], error);
  }

  /** Rejects all calls, including new ones until the next `disconnect`. */
  refuse(error: unknown): void {
    this.#refusal = { error };
    this.#rejectAll(['read', 'write', 'watch'], error);
  }

  /** Rejects all calls, including any new ones. */
  close(error: unknown): void {
    this.#isClosed = true;
    this.refuse(error);
  }

  #add<T>(
    kind: Call['kind'],
    send: Send<T>,
    id?: WatchId,
    resultAt?: Call['resultAt'],
    contents?: PendingWrite,
  ): Promise<T> {
    if (this.#refusal !== undefined) return Promise.reject(this.#refusal.error);
    return new Promise((resolve, reject) => {
      const number = ++this.#lastNumber;
      const call: Call = {
        kind,
        number,
        send,
        resultAt,
        contents,
        resolve,
        reject,
        sentTo: undefined,
      };
      this.#calls.set(id ?? call, call);
      if (kind === 'write') this.#writes.add(call);
      if (this.#backend && this.#isSending) void this.#send(this.#backend, id ?? call, call);
      this.#onRequest();
    });
  }

  async #send(backend: Backend, key: Call | WatchId, call: Call): Promise<void> {
    // The outcome from a previous owner is ignored, because the call was settled or sent again.
    const isAwaited = (): boolean => this.#backend === backend && this.#remove(key, call);
    const hasTicket = call.resultAt !== undefined && backend.facts.receiptsSince !== undefined;
    call.sentTo = backend;
    try {
      const result = await call.send(backend, hasTicket ? this.#ticketOf(call) : undefined);
      if (isAwaited()) call.resolve(result as never);
    } catch (error) {
      if (isAwaited()) call.reject(error);
    }
  }

  #ticketOf(write: Call): Ticket {
    const [oldest = write] = this.#writes;
    return { writer: this.#writer, number: write.number, oldest: oldest.number };
  }

  /** Settles each write in doubt, unless the receipts show that it was not applied. */
  #settleDoubts(receipts: WriterReceipts | undefined): void {
    const { since = Number.POSITIVE_INFINITY, applied } = receipts ?? {};
    const sequences = new Map(applied);
    for (const write of this.#writes) {
      const { sentTo, resultAt, number } = write;
      if (sentTo === undefined) continue;
      const sequence = sequences.get(number);
      if (sequence !== undefined) {
        this.#remove(write, write);
        write.resolve(resultAt?.(sequence) as never);
      } else if (resultAt && since <= (sentTo.facts.receiptsSince ?? -1)) write.sentTo = undefined;
      else this.#reject(write, write, unknownOutcome());
    }
  }

  #rejectAll(kinds: readonly Call['kind'][], error: unknown): void {
    for (const [key, call] of this.#calls) {
      if (!kinds.includes(call.kind)) continue;
      const isInDoubt = call.kind === 'write' && call.sentTo && !this.#isClosed;
      this.#reject(key, call, isInDoubt ? unknownOutcome() : error);
    }
  }

  #reject(key: Call | WatchId, call: Call, error: unknown): void {
    this.#remove(key, call);
    call.reject(error);
  }

  #remove(key: Call | WatchId, call: Call): boolean {
    this.#writes.delete(call);
    return this.#calls.delete(key);
  }
}

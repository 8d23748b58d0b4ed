// The calls of a tab that have not been answered, which outlive the owner that they were sent to.
//
//                    not sent yet    sent; owner said goodbye    sent; owner died
//     read, watch    sent later      sent again                  sent again
//     write          sent later      sent again                  FERRIS_UNKNOWN_OUTCOME
//
// Calls are sent in the order in which they were made. A write is sent again only if it is certain
// that it was not applied, so none is applied twice.

import type { Backend, WatchId } from '../backend.ts';
import { closed, unknownOutcome } from './errors.ts';

type Send<T> = (backend: Backend) => Promise<T>;

interface Call {
  readonly kind: 'read' | 'write' | 'watch';
  readonly send: Send<unknown>;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

export class PendingCalls {
  /** The calls in order. A watch is keyed by its ID, and any other call by itself. */
  readonly #calls = new Map<Call | WatchId, Call>();
  readonly #onRequest: () => void;
  /** The connection to the current owner. Every pending call has been sent to it. */
  #backend: Backend | undefined;
  #refusal: { readonly error: unknown } | undefined;
  #isClosed = false;

  /** @param onRequest called for each new call */
  constructor(onRequest: () => void) {
    this.#onRequest = onRequest;
  }

  get backend(): Backend | undefined {
    return this.#backend;
  }

  get isEmpty(): boolean {
    return this.#calls.size === 0;
  }

  /** True if a read or write is pending. Watches are expected to wait. */
  get isWaiting(): boolean {
    for (const { kind } of this.#calls.values()) if (kind !== 'watch') return true;
    return false;
  }

  /** Makes a call that is safe to repeat. */
  read<T>(send: Send<T>): Promise<T> {
    return this.#add('read', send);
  }

  write<T>(send: Send<T>): Promise<T> {
    return this.#add('write', send);
  }

  watch(id: WatchId, send: Send<void>): Promise<void> {
    return this.#add('watch', send, id);
  }

  cancelWatch(id: WatchId): void {
    this.#calls.get(id)?.resolve(undefined as never);
    if (this.#calls.delete(id)) this.#backend?.cancelWatch(id);
  }

  connect(backend: Backend): void {
    this.#backend = backend;
    for (const [key, call] of this.#calls) void this.#send(backend, key, call);
  }

  /** @param isOrderly true if it is certain that no unanswered write was applied */
  disconnect(isOrderly: boolean): void {
    if (this.#backend !== undefined && !isOrderly) this.#reject(['write'], unknownOutcome());
    this.#backend = undefined;
    this.#refusal = undefined;
  }

  /** Rejects the reads and writes that are waiting for an owner. Watches continue to wait. */
  fail(error: unknown): void {
    if (this.#backend === undefined) this.#reject(['read', 'write'], error);
  }

  /** Rejects all calls, including new ones until the next `disconnect`. */
  refuse(error: unknown): void {
    this.#refusal = { error };
    this.#reject(['read', 'write', 'watch'], error);
  }

  /** Rejects all calls, including any new ones. */
  close(): void {
    this.#isClosed = true;
    this.refuse(closed());
  }

  #add<T>(kind: Call['kind'], send: Send<T>, id?: WatchId): Promise<T> {
    if (this.#isClosed) return Promise.reject(closed());
    if (this.#refusal !== undefined) return Promise.reject(this.#refusal.error);
    return new Promise((resolve, reject) => {
      const call: Call = { kind, send, resolve, reject };
      this.#calls.set(id ?? call, call);
      if (this.#backend !== undefined) void this.#send(this.#backend, id ?? call, call);
      this.#onRequest();
    });
  }

  async #send(backend: Backend, key: Call | WatchId, call: Call): Promise<void> {
    // The outcome from a previous owner is ignored, because the call was rejected or sent again.
    const isAwaited = (): boolean => this.#backend === backend && this.#calls.delete(key);
    try {
      const result = await call.send(backend);
      if (isAwaited()) call.resolve(result as never);
    } catch (error) {
      if (isAwaited()) call.reject(error);
    }
  }

  #reject(kinds: readonly Call['kind'][], error: unknown): void {
    for (const [key, call] of this.#calls) {
      if (!kinds.includes(call.kind)) continue;
      this.#calls.delete(key);
      call.reject(error);
    }
  }
}

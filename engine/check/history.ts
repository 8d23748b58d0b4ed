// A client history: each client's calls, their results, and their times.
//
//     client a   [put x=1]           [get x -> 2]
//     client b         [put x=2]
//     client c               [put x=3 ...                    no response
//     order       0    1 2   3    4  5          6
//
// The history is the checker's only input. Herlihy and Wing (1990) define correctness on histories
// alone, so the same checker works for any store.
//
// 1. The operations of one client never overlap.
// 2. An operation has one of three outcomes. `ok`: it returned a result. `failed`: it definitely
//    had no effect. `unknown`: there was no response, so it may take effect at any time after the
//    call, even after the client has timed out, or never.
// 3. A client makes no more calls after an unknown outcome, because that operation may still be
//    running. The program continues under a new client name.
// 4. Events are totally ordered as they were reported. Ticks never decrease, and the order breaks
//    ties between events in the same tick.
//
// The outcomes (ok, fail and info) and the renaming rule come from Jepsen (Kingsbury).

import { FerrisError } from '../base/errors.ts';

/** The value of a key, or null if the key is absent. */
export type Value = string | null;

/** A request on a single key. */
export type Call =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  | {
      readonly kind: 'compareAndSet';
      readonly key: string;
      readonly expected: Value;
      readonly value: Value;
    };

/** The value for a get, whether it succeeded for a compareAndSet, and otherwise undefined. */
export type Result = Value | boolean | undefined;

export type Outcome = 'ok' | 'failed' | 'unknown';

/** One call by one client and its outcome, as plain data. */
export interface Operation {
  /** The position among the calls of the history, starting at 0. */
  readonly id: number;
  readonly client: string;
  readonly call: Call;
  readonly outcome: Outcome;
  /** Undefined unless the outcome is `ok`. */
  readonly result: Result;
  readonly invokedTicks: number;
  /** Undefined when the outcome is unknown. */
  readonly returnedTicks: number | undefined;
  /** The position of the call among all events of the history, starting at 0. */
  readonly invokedOrder: number;
  /** The position of the return. Undefined when the outcome is unknown. */
  readonly returnedOrder: number | undefined;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Builds a history event by event, and rejects events that would make it ill-formed. */
export class HistoryBuilder {
  readonly #operations: Writable<Operation>[] = [];
  /** Each client's pending operation, or 'gone' after an unknown outcome. */
  readonly #clients = new Map<string, number | 'gone'>();
  /** The IDs of pending operations. */
  readonly #open = new Set<number>();
  #events = 0;
  #ticks = 0;

  /**
   * Records a call, and returns the operation ID with which to report its outcome.
   * @throws FERRIS_INVALID_ARGUMENT if the client has a pending or unknown operation, or if `ticks`
   *   is earlier than the previous event
   */
  invoke(client: string, call: Call, ticks: number): number {
    const busyWith = this.#clients.get(client);
    if (busyWith === 'gone')
      throw invalid(`client ${client} has an operation of unknown outcome; use a new name`);
    if (busyWith !== undefined)
      throw invalid(`client ${client} already has operation ${busyWith} in flight; end it first`);
    const invokedOrder = this.#tick(ticks);
    const id = this.#operations.length;
    this.#operations.push({
      id,
      client,
      call,
      outcome: 'unknown',
      result: undefined,
      invokedTicks: ticks,
      returnedTicks: undefined,
      invokedOrder,
      returnedOrder: undefined,
    });
    this.#clients.set(client, id);
    this.#open.add(id);
    return id;
  }

  /**
   * Records that the operation returned `result`.
   * @throws FERRIS_INVALID_ARGUMENT if the operation is not pending or cannot have such a result
   */
  ok(id: number, result: Result, ticks: number): void {
    const operation = this.#openOperation(id);
    if (!fits(operation.call, result))
      throw invalid(`operation ${id} is a ${operation.call.kind} and cannot return ${result}`);
    this.#end(operation, 'ok', ticks);
    operation.result = result;
  }

  /**
   * Records that the operation had no effect and never will.
   * @throws FERRIS_INVALID_ARGUMENT if the operation is not pending
   */
  fail(id: number, ticks: number): void {
    this.#end(this.#openOperation(id), 'failed', ticks);
  }

  /**
   * Records that the client timed out. The client may not make another call.
   * @throws FERRIS_INVALID_ARGUMENT if the operation is not pending
   */
  unknown(id: number): void {
    const operation = this.#openOperation(id);
    this.#open.delete(id);
    this.#clients.set(operation.client, 'gone');
  }

  /** Returns the history so far, in call order. Pending operations are reported as unknown. */
  operations(): readonly Operation[] {
    return this.#operations.map((operation) => ({ ...operation }));
  }

  #openOperation(id: number): Writable<Operation> {
    const operation = this.#operations[id];
    if (operation === undefined) throw invalid(`there is no operation ${id}: invoke it first`);
    if (!this.#open.has(id)) throw invalid(`operation ${id} has already ended`);
    return operation;
  }

  #end(operation: Writable<Operation>, outcome: 'ok' | 'failed', ticks: number): void {
    operation.returnedOrder = this.#tick(ticks);
    operation.returnedTicks = ticks;
    operation.outcome = outcome;
    this.#open.delete(operation.id);
    this.#clients.delete(operation.client);
  }

  #tick(ticks: number): number {
    if (!Number.isSafeInteger(ticks) || ticks < this.#ticks)
      throw invalid(`invalid tick ${ticks} after tick ${this.#ticks}; report events in order`);
    this.#ticks = ticks;
    return this.#events++;
  }
}

/** The value that a call writes if it takes effect; undefined for a get. */
export function writtenBy(call: Call): Value | undefined {
  if (call.kind === 'get') return undefined;
  return call.kind === 'delete' ? null : call.value;
}

/** Returns the value that the operation provably observed, or undefined if there is none. */
export function seenBy({ call, outcome, result }: Operation): Value | undefined {
  if (outcome !== 'ok') return undefined;
  if (call.kind === 'get') return result as Value;
  return call.kind === 'compareAndSet' && result === true ? call.expected : undefined;
}

/** True for a compareAndSet that returned false because the value did not match. */
export function isRefused({ call, result }: Operation): boolean {
  return call.kind === 'compareAndSet' && result === false;
}

function fits(call: Call, result: Result): boolean {
  if (call.kind === 'get') return result === null || typeof result === 'string';
  return typeof result === (call.kind === 'compareAndSet' ? 'boolean' : 'undefined');
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

// Converts the trace events of simulated clients to a history for the linearizability checker.

import { type Call, HistoryBuilder, type Operation, type Result } from '../check/history.ts';
import { toJsonLines } from '../check/transaction-history.ts';
import type { NodeId } from '../env/program.ts';
import type { WorldEvent } from '../trace/events.ts';
import type { ReplicaEvent } from '../trace/events-raft.ts';
import type { Recorded } from '../trace/recorder.ts';

type Invoke = Extract<ReplicaEvent, { type: 'client.invoke' }>;
type Return = Extract<ReplicaEvent, { type: 'client.return' }>;

interface PendingCall {
  readonly id: number;
  readonly call: Call;
}

/** Collects calls to the key-value store, and ignores all other calls and events. */
export class ClientHistory {
  readonly #builder = new HistoryBuilder();
  readonly #pending = new Map<NodeId, PendingCall>();
  /** A client continues under a new name after each unknown outcome (check/history.ts). */
  readonly #incarnations = new Map<NodeId, number>();
  count = 0;

  see({ node, timeTicks, event }: Recorded<WorldEvent>): void {
    if (event.type === 'client.invoke') this.#invoke(node, timeTicks, event);
    else if (event.type === 'client.return') this.#return(node, timeTicks, event);
  }

  operations(): readonly Operation[] {
    return this.#builder.operations();
  }

  /** Formats the history with one operation per line, for external checkers. */
  toJsonLines(): string {
    return toJsonLines(this.operations());
  }

  #invoke(node: NodeId, timeTicks: number, event: Invoke): void {
    const call = callOf(event);
    if (call === undefined) return;
    this.count++;
    const incarnation = this.#incarnations.get(node) ?? 1;
    const name = incarnation === 1 ? `${node}` : `${node}/${incarnation}`;
    this.#pending.set(node, { id: this.#builder.invoke(name, call, timeTicks), call });
  }

  #return(node: NodeId, timeTicks: number, { outcome, value }: Return): void {
    const pending = this.#pending.get(node);
    if (pending === undefined) return;
    this.#pending.delete(node);
    const { id, call } = pending;
    if (outcome === 'unknown') {
      this.#builder.unknown(id);
      this.#incarnations.set(node, (this.#incarnations.get(node) ?? 1) + 1);
    } else if (outcome === 'ok') this.#builder.ok(id, resultOf(call, value), timeTicks);
    // A failed comparison still observed the value, so it counts as a result.
    else if (call.kind === 'compareAndSet') this.#builder.ok(id, false, timeTicks);
    else this.#builder.fail(id, timeTicks);
  }
}

function callOf({ call, key, value, expected }: Invoke): Call | undefined {
  if (call === 'get' || call === 'delete') return { kind: call, key };
  if (call === 'put') return { kind: call, key, value: value ?? '' };
  if (call === 'cas') return { kind: 'compareAndSet', key, expected, value };
  return undefined;
}

function resultOf(call: Call, value: string | null): Result {
  if (call.kind === 'get') return value;
  return call.kind === 'compareAndSet' ? true : undefined;
}

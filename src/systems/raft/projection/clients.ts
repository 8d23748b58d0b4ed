// Projects client events into operations and their results: the cluster as its users see it.

import type { ReplicaEvent } from '../../../kit/engine.ts';

export interface OperationView {
  readonly client: number;
  readonly request: number;
  /** `put`, `get` and so on. */
  readonly call: string;
  readonly key: string;
  readonly value: string | null;
  readonly expected: string | null;
  readonly invokedAtTicks: number;
  /** The servers contacted, with the time of each attempt. */
  readonly attempts: readonly { readonly to: number; readonly atTicks: number }[];
  /** `open`: pending. `unknown`: the client gave up, and the operation may still take effect. */
  readonly outcome: 'open' | 'ok' | 'failed' | 'unknown';
  readonly returnedAtTicks: number | undefined;
  /** The result that the client received. */
  readonly result: string | null;
  /** Index of the operation's log entry, or 0 until a server has applied it. */
  readonly appliedIndex: number;
}

export type Request = Pick<OperationView, 'call' | 'key' | 'value'>;

/** Number of recent operations to keep. */
const OPERATIONS_MAX = 80;

type Operations = readonly OperationView[];

export function projectClients(
  operations: Operations,
  event: ReplicaEvent,
  node: number,
  nowTicks: number,
): Operations {
  switch (event.type) {
    case 'client.invoke': {
      const { request, call, key, value, expected } = event;
      const invocation = { client: node, request, call, key, value, expected };
      const operation: OperationView = { ...invocation, ...OPEN, invokedAtTicks: nowTicks };
      return [...operations.slice(-(OPERATIONS_MAX - 1)), operation];
    }
    case 'client.send':
      return change(operations, node, event.request, ({ attempts }) => ({
        attempts: [...attempts, { to: event.to, atTicks: nowTicks }],
      }));
    case 'client.return': {
      const { outcome, value } = event;
      const returned = { outcome, result: value, returnedAtTicks: nowTicks };
      return change(operations, node, event.request, () => returned);
    }
    case 'replica.apply':
      return change(operations, event.client, event.request, ({ appliedIndex }) => ({
        appliedIndex: appliedIndex || event.index,
      }));
    default:
      return operations;
  }
}

const OPEN = {
  attempts: [],
  outcome: 'open',
  returnedAtTicks: undefined,
  result: null,
  appliedIndex: 0,
} as const;

function change(
  operations: Operations,
  client: number,
  request: number,
  to: (one: OperationView) => Partial<OperationView>,
): Operations {
  const at = operations.findLastIndex((one) => one.client === client && one.request === request);
  const one = operations[at];
  return one ? operations.with(at, { ...one, ...to(one) }) : operations;
}

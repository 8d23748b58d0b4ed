// The lab's suggested press. It follows a preset or else, because arbitrary operations seldom
// conflict, leads from any state into a conflict, through its retry, and to a weaker level.

import type { Isolation } from '../../kit/engine.ts';
import {
  CLIENTS,
  type Client,
  isRead,
  type Operation,
  operationsOf,
  TEXT_LENGTH_MAX,
} from './operations.ts';
import { type Preset, presetOf } from './presets.ts';
import { verdictOf } from './serial-order.ts';
import { hasWrites, isOpen, type LabState, latestOf, type Transaction } from './state.ts';
import { isInteger, sum } from './values.ts';

/** An operation, or a level at which to replay the run. */
export type Suggestion = Operation | Isolation;

/**
 * Returns undefined when the lesson has ended.
 * @param typedKey the key with which a lesson starts
 */
export function suggest(state: LabState, typedKey: string): Suggestion | undefined {
  const { transactions, isolation } = state;
  const preset = presetOf(state.preset);
  const users = transactions.filter(({ accesses }) =>
    accesses.some(({ operation }) => operation.key === typedKey),
  );
  const lesson = typedKey ? operationsOf('Ann').get(typedKey) : undefined;
  if (preset && follows(state, preset)) {
    if (verdictOf(state)?.kind === 'anomaly')
      return isolation === 'snapshot' ? 'serializable' : 'snapshot';
    return preset.operations[state.operationCount] ?? (users.length > 0 ? undefined : lesson);
  }
  if (transactions.some(isOpen)) return continuation(state, typedKey);
  const last = transactions.find(({ endNumber }) => endNumber === state.operationCount);
  if (last?.status === 'aborted')
    return last.accesses.map(({ operation }) => operation).find(isRead);
  if (users.length < CLIENTS.length) return lesson;
  return users.some(({ status }) => status === 'aborted') ? 'read committed' : undefined;
}

function follows({ transactions }: LabState, { operations }: Preset): boolean {
  return transactions.every(
    ({ accesses, client, endNumber }) =>
      accesses.every(
        ({ number, operation }) =>
          JSON.stringify(operations[number - 1]) === JSON.stringify(operation),
      ) &&
      (!endNumber ||
        (operations[endNumber - 1]?.do === 'commit' &&
          operations[endNumber - 1]?.client === client)),
  );
}

/** Both clients read one key, then both write it, and then both commit. A retry runs alone. */
function continuation(state: LabState, typedKey: string): Operation {
  const open = state.transactions.filter(isOpen);
  const first = open[0] as Transaction;
  const { key } = first.accesses.find(({ operation }) => operation.do !== 'scan')?.operation ?? {};
  const isRetry =
    state.transactions.filter(({ client }) => client === first.client).at(-2)?.status === 'aborted';
  const idle = CLIENTS.find((client) => latestOf(state, client)?.round !== first.round);
  if (idle && key && !isRetry) return operationsOf(idle).get(key);
  const reader = open.find((tx) => !hasWrites(tx));
  if (!reader) return operationsOf(first.client).commit;
  const written = key ?? (typedKey || reader.client);
  const seen = new Map(reader.accesses.flatMap(({ found }) => found)).get(written);
  return operationsOf(reader.client).put(written, updated(seen ?? '0', reader.client));
}

/** Derives a value from the one that was read, so that a lost update is visible in the result. */
export function updated(value: string, client: Client): string {
  const next = isInteger(value) ? sum(value, '1') : `${value}+${client}`;
  return next.length <= TEXT_LENGTH_MAX ? next : client;
}

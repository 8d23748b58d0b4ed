// The labels and valid fields of the recovery figures' actions.

import {
  type ActionTable,
  boolean,
  integer,
  listOf,
  matching,
  oneOf,
  optional,
} from '../../../kit/play/action-schema.ts';
import { type ClientOperation, RESTART_LABELS, SURVIVALS } from '../../../systems/store/world.ts';
import type { CrashAction } from './world.ts';

const OPERATIONS_MAX = 20;

const isText = matching(/^.{0,200}$/s);

export const ACTIONS: ActionTable<CrashAction> = {
  disk: {
    label: ({ lies }) => (lies ? 'A disk that lies' : 'An honest disk'),
    fields: { lies: boolean },
  },
  write: {
    label: ({ operations, sync }) => `Write ${operationsText(operations)}, sync ${sync}`,
    fields: {
      operations: areOperations,
      sync: oneOf(['none', 'normal', 'full']),
      isGroup: optional(boolean),
    },
  },
  sync: 'Sync the log',
  flush: 'Flush to a table',
  get: { label: ({ key }) => `Read ${key}`, fields: { key: isText } },
  cut: 'Cut the power',
  restart: {
    label: ({ survive }) => RESTART_LABELS[survive],
    fields: {
      survive: oneOf(SURVIVALS),
      tears: optional(integer()),
      luck: optional(integer()),
      recovery: optional(
        oneOf(['tolerate-torn-tail', 'absolute', 'point-in-time', 'skip-corrupt']),
      ),
    },
  },
  rot: {
    label: ({ file }) => `Flip a bit of ${file}`,
    fields: { file: isText, offset: integer(), bit: integer(0, 7) },
  },
};

/** Formats a write's operations: `ann = 50, delete cy`. */
export function operationsText(operations: readonly ClientOperation[]): string {
  return operations
    .map(([key, value]) => (value === null ? `delete ${key}` : `${key} = ${value}`))
    .join(', ');
}

function areOperations(given: unknown): given is ClientOperation[] {
  return listOf(isOperation, OPERATIONS_MAX)(given) && given.length > 0;
}

function isOperation(given: unknown): given is ClientOperation {
  return (
    Array.isArray(given) &&
    given.length === 2 &&
    isText(given[0]) &&
    (given[1] === null || isText(given[1]))
  );
}

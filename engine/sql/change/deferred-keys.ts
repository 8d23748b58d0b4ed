// Checks deferred foreign keys before a transaction commits.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import { checkForeignKeys } from './foreign-keys.ts';
import { PendingWrites } from './pending-writes.ts';

/** @throws FERRIS_SQL_CONSTRAINT if a row still lacks its parent */
export function* checkDeferredKeys(context: SqlContext): Steps<void> {
  for (const { child, values } of context.transaction?.deferred ?? []) {
    const changes = values.map((after) => ({ before: undefined, after }));
    yield* checkForeignKeys(context, child, changes, new PendingWrites(context.limits, ''));
  }
}

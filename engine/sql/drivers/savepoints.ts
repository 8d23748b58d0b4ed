// Savepoints. A transaction buffers its writes in one batch, so a savepoint is a length of that
// batch, and ROLLBACK TO truncates the batch.
//
//     writes    put a   put b │ delete c   put d
//                        SAVEPOINT s             ROLLBACK TO s keeps a and b
//
// The read set is not truncated, because the application may act on what it has read.

import type { OwnWrites } from '../../txn/own-writes.ts';
import { invalid, type SqlError, unsupported } from '../errors.ts';
import type { SavepointControl, Statement } from '../syntax/ast.ts';

/** The savepoints of one transaction. */
export class Savepoints {
  readonly #stack: { name: string; size: number; count: number }[] = [];

  /** @throws FERRIS_SQL_INVALID for an unknown savepoint */
  run(statement: SavepointControl, writes: OwnWrites): void {
    const stack = this.#stack;
    const name = statement.name.key;
    if (statement.kind === 'savepoint') {
      stack.push({ name, size: writes.batch.size, count: writes.count });
      return;
    }
    const index = stack.findLastIndex((savepoint) => savepoint.name === name);
    const found = stack[index];
    if (found === undefined) throw unknownSavepoint(statement);
    if (statement.kind === 'release') stack.length = index;
    else {
      writes.truncate(found.size, found.count);
      stack.length = index + 1;
    }
  }
}

/** Reports whether a statement is SAVEPOINT, RELEASE or ROLLBACK TO. */
export function isSavepoint(statement: Statement): statement is Statement & SavepointControl {
  const { kind } = statement;
  return kind === 'savepoint' || kind === 'release' || kind === 'rollback-to';
}

/** Returns the error for a savepoint statement on a connection that has no transaction. */
export function outsideTransaction(statement: SavepointControl): SqlError {
  if (statement.kind !== 'savepoint') return unknownSavepoint(statement);
  return unsupported('SAVEPOINT outside a transaction', statement.span, 'run BEGIN first');
}

function unknownSavepoint({ name }: SavepointControl): SqlError {
  return invalid(`no such savepoint: ${name.text}`, name.span);
}

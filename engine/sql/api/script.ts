// Divides a script into transactions. The whole script is checked before any of it runs.
//
//     CREATE TABLE ...;   BEGIN; UPDATE ...; UPDATE ...; COMMIT;   CREATE INDEX ...;
//     one transaction     one transaction                          one online build

import { checkControl, isControl } from '../drivers/common.ts';
import { isSavepoint } from '../drivers/savepoints.ts';
import type { Bound } from '../drivers/transact.ts';
import { invalid, unsupported } from '../errors.ts';
import type { Statement, TransactionControl } from '../syntax/ast.ts';
import { parseScript } from '../syntax/parse.ts';
import { checkText } from './statement-cache.ts';
import { bindParameters } from './values.ts';

/** Binds the parameters of a statement. @throws FERRIS_INVALID_ARGUMENT */
export function bind(statement: Statement, parameters?: unknown): Bound {
  return { statement, parameters: bindParameters(statement, parameters) };
}

/** @throws FERRIS_UNSUPPORTED for a statement that needs a connection, such as BEGIN */
export function checkConnectionless({ statement }: Bound): void {
  if (!isControl(statement) && !isSavepoint(statement)) return;
  throw unsupported(
    `${statement.kind.replace('-', ' ').toUpperCase()} here`,
    statement.span,
    'use a connection from sql.connect(), or run the statements in db.transact with sql.in(tx)',
  );
}

/** Parses a script, whose statements cannot have parameters. */
export function bindScript(script: unknown, memoryBytesMax: number): Bound[] {
  return parseScript(checkText(script), memoryBytesMax).map((statement) => bind(statement));
}

/** Returns the statements of a script, with an array for those between each BEGIN and COMMIT. */
export function divideScript(statements: readonly Bound[]): (Bound | Bound[])[] {
  const parts: (Bound | Bound[])[] = [];
  let begin: TransactionControl | undefined;
  for (const bound of statements) {
    const { statement } = bound;
    if (statement.kind === 'begin' || statement.kind === 'commit') {
      checkControl(statement, begin !== undefined);
      begin = statement.kind === 'begin' ? statement : undefined;
      if (begin !== undefined) parts.push([]);
    } else {
      checkConnectionless(bound);
      if (begin === undefined) parts.push(bound);
      else (parts.at(-1) as Bound[]).push(bound);
    }
  }
  if (begin !== undefined) throw invalid('BEGIN has no COMMIT in the same script', begin.span);
  return parts;
}

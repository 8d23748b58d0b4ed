// Divides a script into transactions. The whole script is checked before any of it runs.
//
//     CREATE TABLE ...;   BEGIN; UPDATE ...; UPDATE ...; COMMIT;   CREATE INDEX ...;
//     one transaction     one transaction                          one online build

import { checkControl } from '../drivers/common.ts';
import type { Bound } from '../drivers/transact.ts';
import { invalid, unsupported } from '../errors.ts';
import type { Statement, TransactionControl } from '../syntax/ast.ts';
import { parseScript } from '../syntax/parse.ts';
import { checkText } from './statement-cache.ts';
import { bindParameters } from './values.ts';

/**
 * Binds the parameters of a statement that is not part of a script.
 * @throws FERRIS_UNSUPPORTED for BEGIN, COMMIT and ROLLBACK, because calls share no connection
 */
export function bind(statement: Statement, parameters?: unknown): Bound {
  const { kind, span } = statement;
  if (kind === 'begin' || kind === 'commit' || kind === 'rollback')
    throw unsupported(
      `${kind.toUpperCase()} here`,
      span,
      'run the statements in db.transact with sql.in(tx), and throw an error to roll back',
    );
  return { statement, parameters: bindParameters(statement, parameters) };
}

/** Returns the statements of a script that runs inside a transaction. */
export function bindScript(script: unknown): Bound[] {
  return parseScript(checkText(script)).map((statement) => bind(statement));
}

/** Returns the statements of a script, with an array for those between each BEGIN and COMMIT. */
export function divideScript(script: unknown): (Bound | Bound[])[] {
  const parts: (Bound | Bound[])[] = [];
  let begin: TransactionControl | undefined;
  for (const statement of parseScript(checkText(script))) {
    if (statement.kind === 'begin' || statement.kind === 'commit') {
      checkControl(statement, begin !== undefined);
      begin = statement.kind === 'begin' ? statement : undefined;
      if (begin !== undefined) parts.push([]);
    } else if (begin === undefined) parts.push(bind(statement));
    else (parts.at(-1) as Bound[]).push(bind(statement));
  }
  if (begin !== undefined) throw invalid('BEGIN has no COMMIT in the same script', begin.span);
  return parts;
}

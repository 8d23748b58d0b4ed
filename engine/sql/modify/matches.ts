// Plans the search for the rows of an UPDATE or DELETE. A statement with FROM, ORDER BY or LIMIT is
// rewritten as a SELECT, which with FROM also computes the new values:
//
//     UPDATE t SET a = u.b FROM u WHERE u.id = t.id     SELECT t.*, u.b FROM t, u WHERE u.id = t.id
//     DELETE FROM t ORDER BY a LIMIT 5                  SELECT t.* FROM t ORDER BY a LIMIT 5

import { invalid, unsupported } from '../errors.ts';
import {
  type Execution,
  type NamedTable,
  planMatches,
  planSelect,
  type Query,
} from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { foldName } from '../storage/schema.ts';
import type { Delete, Expression, FromItem, ResultColumn, Update } from '../syntax/ast.ts';
import { selectAll } from '../syntax/build.ts';
import { nestJoin } from '../syntax/from.ts';
import { findNode, withoutCollate } from '../syntax/walk.ts';

/** Each row of the query has all columns of the table, and with FROM, then the values of SET. */
export function planSearch(
  statement: Update | Delete,
  target: NamedTable,
  execution: Execution,
): Steps<Query> {
  const { table: name, alias, where, orderBy, limit, offset, span } = statement;
  const isJoin = statement.kind === 'update' && statement.from.length > 0;
  if (!isJoin && limit === undefined) return planMatches(target, where, execution);

  const from: FromItem[] = [{ source: { kind: 'table', name }, alias, join: 'inner', span }];
  const values = target.table.columns.map(({ name: text }, slot): Expression => {
    return { kind: 'column', column: { text, key: foldName(text), span }, slots: [slot], span };
  });
  if (isJoin) {
    from.push(...joinedItems(statement));
    values.push(...statement.assignments.map(({ value }) => withoutAggregates(value)));
  }
  const position = orderBy.find(({ expression }) => withoutCollate(expression).kind === 'literal');
  if (position)
    throw unsupported(
      'a constant in the ORDER BY of UPDATE or DELETE',
      position.span,
      'name the column',
    );
  const columns = values.map(
    (expression): ResultColumn => ({ kind: 'expression', expression, text: '', span }),
  );
  execution.tables.set(name.key, target.table);
  return planSelect(
    { ...selectAll(from, span), columns, where, orderBy, limit, offset },
    execution,
    { prefersIndexes: true },
  );
}

/** The changed table is joined to the result of FROM, so it takes no part in the joins there. */
function joinedItems({ from, table, alias }: Update): readonly FromItem[] {
  for (const { source, alias: other, span } of from) {
    const isTarget = source.kind === 'table' && !source.common && source.name.key === table.key;
    if (isTarget && other?.key === alias?.key)
      throw invalid(
        `FROM repeats the changed table ${table.text}; remove it or give it an alias`,
        span,
      );
  }
  const reachesLeft = from.find(({ join, using }) => join === 'right' || join === 'full' || using);
  return reachesLeft ? [nestJoin(from, reachesLeft.span)] : from;
}

function withoutAggregates(value: Expression): Expression {
  const call = findNode(value, ({ kind }) => kind === 'aggregate' || kind === 'window');
  if (call === undefined) return value;
  throw unsupported(
    'an aggregate or window function in SET',
    call.span,
    'compute it in a subquery in FROM',
  );
}

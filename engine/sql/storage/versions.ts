// Decides the format version of a table's descriptor. A release refuses a version that it does not
// know, so a table gets the lowest version whose readers handle the table correctly:
//
//     1   strict columns, indexes on columns, and immediate foreign keys without actions
//     2   everything else
//
// Related tables can have different versions. A statement that could violate a foreign key reads
// the descriptors of both tables, so it is refused if either is too new.

import type { Expression } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { findNode } from '../syntax/walk.ts';
import {
  type Column,
  type ForeignKey,
  type IndexDefinition,
  isPlainIndex,
  type TableDefinition,
} from './schema.ts';

// These lists describe the readers of version 1, so they never grow.
const VERSION_1_NODES = new Set(
  'literal column unary binary between in-list like case cast'.split(' '),
);
const VERSION_1_FUNCTIONS = new Set(
  `abs coalesce concat hex ifnull iif instr length lower ltrim max min nullif replace round rtrim
  substr substring trim typeof upper`.split(/\s+/),
);

export function fitsVersion1(table: TableDefinition): boolean {
  return (
    !table.autoincrement &&
    table.droppedFields === undefined &&
    table.columns.every(columnFits) &&
    [table.primaryKey, ...table.indexes].every(indexFits) &&
    table.foreignKeys.every(foreignKeyFits) &&
    table.checks.every(({ sql }) => expressionFits(sql))
  );
}

function columnFits({ flexible, collation, generated, onConflict, defaultSql }: Column): boolean {
  if (flexible || collation || generated || onConflict) return false;
  return defaultSql === undefined || expressionFits(defaultSql);
}

function indexFits(index: IndexDefinition): boolean {
  const isCollated = index.parts.some(({ collation }) => collation !== undefined);
  return isPlainIndex(index) && !isCollated && !index.onConflict;
}

function foreignKeyFits({ onDelete, onUpdate, deferred, unmatched }: ForeignKey): boolean {
  const onlyChecks = [onDelete, onUpdate].every(
    (action) => action === 'NO ACTION' || action === 'RESTRICT',
  );
  return onlyChecks && !deferred && !unmatched;
}

function expressionFits(sql: string): boolean {
  const isNewer = (node: Expression): boolean =>
    node.kind === 'call' ? !VERSION_1_FUNCTIONS.has(node.name) : !VERSION_1_NODES.has(node.kind);
  return findNode(parseExpression(sql), isNewer) === undefined;
}

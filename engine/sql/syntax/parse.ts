// The parser's entry points.

import { unsupported } from '../errors.ts';
import type { Expression, Statement } from './ast.ts';

/** Parses exactly one statement, which may end with a semicolon. */
export function parse(_text: string): Statement {
  throw unsupported('parsing');
}

/** Parses any number of statements that are separated by semicolons. */
export function parseScript(_text: string): Statement[] {
  throw unsupported('parsing');
}

/** Parses one expression, such as the stored text of a default value or a CHECK constraint. */
export function parseExpression(_text: string): Expression {
  throw unsupported('parsing');
}

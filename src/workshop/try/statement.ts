// Wraps the statements that the reader types in a function, so that they run like any program.
//
//     const t = store.begin(); t.get("a")
//
//     export function evaluate({ store }) { { const t = store.begin(); ferrisValue = (t.get("a"));
//     return { value: ferrisValue, variables: { store, t } }; } }
//
// The inner block lets a statement declare a name again. Variables pass from one statement to the
// next by value, so a closure does not see assignments made by later statements.

import type { AnyNode } from '../../tools/runner/syntax-tree.ts';
import { declaredNames } from '../../tools/runner/syntax-tree.ts';
import { withoutTypes } from '../../tools/runner/without-types.ts';

export type Variables = Readonly<Record<string, unknown>>;

/** The result of the generated function. */
export interface Evaluated {
  readonly value: unknown;
  readonly variables: Variables;
}

export interface Statement {
  /** Source code that declares the function `evaluate`. */
  readonly code: string;
  /** Set if the input ends in an expression, whose value is shown. */
  readonly endsIn: 'call' | 'expression' | undefined;
}

/** @param names the variables that are already defined */
export function statementOf(input: string, names: string[]): Statement | { message: string } {
  let statements: readonly AnyNode[] = [];
  const read = withoutTypes(input, (node) => {
    if (node.type === 'Program') statements = node['body'] as AnyNode[];
  });
  if ('message' in read) return read;
  const last = statements.at(-1);
  const expression = last?.['expression'] as AnyNode | undefined;
  let body = input;
  if (last && expression) {
    const value = input.slice(last.start, last.end).replace(/;$/, '');
    body = `${input.slice(0, last.start)};ferrisValue = (${value});`;
  }
  const kept = new Set([...names, ...declaredNames(statements)]);
  return {
    code:
      `export function evaluate({ ${names} }) { let ferrisValue; { ${body}\n` +
      `return { value: ferrisValue, variables: { ${[...kept]} } }; } }`,
    endsIn: expression ? (expression.type === 'CallExpression' ? 'call' : 'expression') : undefined,
  };
}

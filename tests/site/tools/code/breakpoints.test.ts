// The Code panel omits a value that it cannot read, because a variable may not be declared yet at
// that line. A variable that has been renamed in the engine would therefore go unnoticed.

import { readFileSync } from 'node:fs';
import { parseExpressionAt } from 'acorn';
import { expect, test } from 'vitest';
import { breakpoints } from '../../../../src/build/breakpoint-tables.mjs';
import { declarationsIn } from '../../../../src/tools/code/symbols.ts';
import { type AnyNode, boundNames, childrenOf } from '../../../../src/tools/runner/syntax-tree.ts';

/** Returns the parameters and variables that are declared anywhere in a node. */
function namesIn(node: AnyNode): string[] {
  const patterns = [node['id'], node['params'], node['param']].flat();
  return [...patterns.flatMap(boundNames), ...childrenOf(node).flatMap(namesIn)];
}

/** Returns the variables that an expression reads, and its private fields. */
function variablesIn(node: AnyNode): string[] {
  if (node.type === 'Identifier') return [node['name'] as string];
  if (node.type === 'PrivateIdentifier') return [`#${node['name']}`];
  const label =
    node['computed'] || node['shorthand'] ? undefined : (node['property'] ?? node['key']);
  const own = namesIn(node);
  return childrenOf(node)
    .filter((child) => child !== label || child.type === 'PrivateIdentifier')
    .flatMap(variablesIn)
    .filter((name) => !own.includes(name));
}

const files = new Map<
  string,
  { source: string; declarations: ReturnType<typeof declarationsIn> }
>();

function missingNames(path: string, symbol: string, expression: string): string[] {
  if (!files.has(path)) {
    const source = readFileSync(path, 'utf8');
    files.set(path, { source, declarations: declarationsIn(source) });
  }
  const { source, declarations } = files.get(path)!;
  const known = [
    '$event',
    ...declarations.map((one) => one.symbol),
    ...(source.match(/^import [^;]+ from|#\w+/gm)?.flatMap((text) => text.match(/#?\w+/g)!) ?? []),
    ...namesIn(declarations.find((one) => one.symbol === symbol)!.node),
  ];
  const tree = parseExpressionAt(expression, 0, {
    ecmaVersion: 'latest',
    checkPrivateFields: false,
  });
  return variablesIn(tree as AnyNode).filter(
    (name) =>
      !known.includes(name) &&
      !/^(undefined|Infinity|parseInt|(Uint8)?Array|Date|JSON|Math|Number|Object|String|TextDecoder)$/.test(
        name,
      ),
  );
}

test('every value and condition of a breakpoint names only variables of its function', {
  tags: 'extended',
}, () => {
  const faults = breakpoints.flatMap(({ path, symbol, values, when }) =>
    [...values.map(({ expression }) => expression), when ?? 'true']
      .filter((expression) => expression !== 'return')
      .flatMap((expression) => missingNames(path, symbol, expression))
      .map((name) => `${symbol} (${path}) has no ${name}`),
  );
  expect(breakpoints.length).toBeGreaterThan(100);
  expect(faults).toEqual([]);
});

test('a renamed variable or field is reported', () => {
  const missing = (expression: string) =>
    missingNames('engine/raft/candidate.ts', 'decideVote', expression);
  expect(missing('message.term > core.term && [from].some((id) => id)')).toEqual([]);
  expect(missing('request.term + this.#gone')).toEqual(['request', '#gone']);
});

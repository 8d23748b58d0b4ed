// Finds the declarations in a source file, by which listings, links and edits refer to its code.
//
//     function decideVote(…) {…}              decideVote
//     class Store { get(…) {…} #flush() {…} }  Store, Store.get, Store.#flush

import type { SymbolName } from '../../kit/play/breakpoint.ts';
import { type AnyNode, boundNames, lineAt } from '../runner/syntax-tree.ts';
import { parse } from '../runner/without-types.ts';

/** A declaration, in whole lines. Lines are 1-based and inclusive. */
export interface Declaration {
  readonly symbol: string;
  /** The first line of the doc comment, or else `line`. */
  readonly firstLine: number;
  readonly line: number;
  readonly lastLine: number;
  readonly node: AnyNode;
}

/** Returns the top-level declarations and the methods of classes, in source order. */
export function declarationsIn(source: string): Declaration[] {
  const lines = source.split('\n');
  const declare = (symbol: string, node: AnyNode): Declaration => {
    const line = lineAt(source, node.start);
    return {
      symbol,
      firstLine: docLine(lines, line),
      line,
      lastLine: lineAt(source, node.end),
      node,
    };
  };
  const statements = (parse(source) as AnyNode)['body'] as readonly AnyNode[];
  return statements.flatMap((statement) => {
    const node = (statement['declaration'] ?? statement) as AnyNode;
    if (node.type === 'TSDeclareFunction') return []; // an overload
    const declarators = (node['declarations'] ?? [node]) as readonly AnyNode[];
    return declarators
      .flatMap(({ id }) => boundNames(id))
      .flatMap((name) => [
        declare(name, node),
        ...methodsOf(node).map((method) => declare(`${name}.${nameOf(method)}`, method)),
      ]);
  });
}

/** Throws if the file has no such declaration, so that an outdated reference fails the build. */
export function findDeclaration(source: string, { path, symbol }: SymbolName): Declaration {
  const found = declarationsIn(source).find((declaration) => declaration.symbol === symbol);
  if (!found) throw new Error(`${path} does not declare ${symbol}`);
  return found;
}

/** Returns the lines of a declaration, including its doc comment. */
export function textOf(source: string, { firstLine, lastLine }: Declaration): string {
  return source
    .split('\n')
    .slice(firstLine - 1, lastLine)
    .join('\n');
}

/** A method, an accessor or a field that holds a function. */
function methodsOf(node: AnyNode): AnyNode[] {
  if (node.type !== 'ClassDeclaration') return [];
  const members = (node['body'] as AnyNode)['body'] as readonly AnyNode[];
  return members.filter(
    ({ value, computed }) => !computed && /FunctionExpression$/.test((value as AnyNode)?.type),
  );
}

function nameOf(method: AnyNode): string {
  const { type, name } = method['key'] as AnyNode;
  return type === 'PrivateIdentifier' ? `#${name}` : String(name);
}

function docLine(lines: readonly string[], line: number): number {
  if (!lines[line - 2]?.trimEnd().endsWith('*/')) return line;
  return lines.slice(0, line - 1).findLastIndex((text) => text.trimStart().startsWith('/*')) + 1;
}

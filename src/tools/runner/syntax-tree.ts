// Types and helpers shared by the transformations of the reader's code.

import type { Node } from 'acorn';

/** An AST node with its type-specific fields. */
export type AnyNode = Node & { readonly [field: string]: unknown };

/** A replacement for a range of the code. An insertion has an empty range. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export function insertion(at: number, text: string): Edit {
  return { start: at, end: at, text };
}

/** Applies edits that do not overlap. Line breaks in a replaced range are kept. */
export function edited(code: string, edits: readonly Edit[]): string {
  let result = '';
  let at = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += code.slice(at, start) + text + code.slice(start, end).replace(/[^\n]/g, '');
    at = end;
  }
  return result + code.slice(at);
}

/** Returns the 1-based line of an offset. */
export function lineAt(code: string, offset: number): number {
  return code.slice(0, offset).split('\n').length;
}

export function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

export function childrenOf(node: AnyNode): AnyNode[] {
  return Object.values(node).flat().filter(isNode);
}

/** Valid code that cannot run here. `withoutTypes` returns the message and line. */
export class Fault extends SyntaxError {
  readonly pos: number;

  constructor(pos: number, message: string) {
    super(message);
    this.pos = pos;
  }
}

/** Returns the names of the values that a list of statements declares. */
export function declaredNames(statements: readonly AnyNode[]): string[] {
  return statements.flatMap((statement) => {
    const node = (statement['declaration'] ?? statement) as AnyNode;
    const isValue = /^(?:Function|Class|Variable|TSEnum)Declaration$/.test(node.type);
    if (!isValue || node['declare']) return [];
    const declarators = (node['declarations'] ?? [node]) as readonly AnyNode[];
    return declarators.flatMap(({ id }) => boundNames(id));
  });
}

/** Returns the names in an identifier or a destructuring pattern. */
export function boundNames(pattern: unknown): string[] {
  if (!isNode(pattern)) return [];
  const { type, name, elements, properties, value, left, argument } = pattern;
  if (type === 'Identifier') return [name as string];
  return [elements, properties, value, left, argument].flat().flatMap(boundNames);
}

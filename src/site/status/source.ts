// Build-time helpers that read and parse the project's source for generated pages.
//
// They only parse, because the site must build on a machine where no test has run.

import { readFileSync } from 'node:fs';
import ts from 'typescript';

export function textOf(path: string): string {
  return readFileSync(path, 'utf8');
}

export function treeOf(path: string): ts.SourceFile {
  return ts.createSourceFile(path, textOf(path), ts.ScriptTarget.Latest, true);
}

/** Yields all descendants of `node` in source order. */
export function* nodesOf(node: ts.Node): Generator<ts.Node> {
  for (const child of node.getChildren()) {
    yield child;
    yield* nodesOf(child);
  }
}

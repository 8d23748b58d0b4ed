// Build-time helpers that read and parse the project's source for generated pages.
//
// They only parse, because the site must build on a machine where no test has run.

import { globSync, readFileSync } from 'node:fs';
import ts from 'typescript';

/** Returns the sorted matching paths, relative to the project root. */
export function paths(...patterns: string[]): string[] {
  const exclude = ['**/node_modules/**'];
  return globSync(patterns, { exclude })
    .map((path) => path.replaceAll('\\', '/'))
    .sort();
}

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

/** Returns the first sentence of a file's header comment, or '' if it has none. */
export function headSentence(text: string): string {
  const lines: string[] = [];
  for (const line of text.split('\n')) {
    const comment = /^\/\/ ?(.*)$/.exec(line);
    if (!comment || comment[1] === '') break;
    lines.push(comment[1] as string);
  }
  return firstSentence(lines.join(' '));
}

/** Returns the text up to the first period or colon that ends a sentence or clause. */
export function firstSentence(text: string): string {
  const flat = text.replace(/\s+/g, ' ').trim();
  const end = /[.!?](?=\s|$)/.exec(flat);
  return end ? flat.slice(0, end.index + 1) : flat;
}

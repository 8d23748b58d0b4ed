// Statistics on the language features that the engine uses, counted from its source at build time.

import { globSync, readFileSync } from 'node:fs';
import ts from 'typescript';

const { SyntaxKind } = ts;

function count() {
  const kinds = new Map<ts.SyntaxKind, number>();
  let lines = 0;
  const visit = (node: ts.Node): void => {
    kinds.set(node.kind, (kinds.get(node.kind) ?? 0) + 1);
    ts.forEachChild(node, visit);
  };
  for (const file of globSync('engine/**/*.ts')) {
    const text = readFileSync(file, 'utf8');
    lines += text.split('\n').length - 1;
    visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest));
  }
  return { lines, of: (kind: ts.SyntaxKind) => kinds.get(kind) ?? 0 };
}

const { lines, of } = count();

export const LINES = lines;

/** Counts of the constructs that the engine uses, most frequent first. */
export const USED = [
  { what: 'functions', count: of(SyntaxKind.FunctionDeclaration) + of(SyntaxKind.ArrowFunction) },
  { what: 'interfaces', count: of(SyntaxKind.InterfaceDeclaration) },
  { what: 'classes', count: of(SyntaxKind.ClassDeclaration) },
];

const ABSENT: readonly (readonly [string, ts.SyntaxKind])[] = [
  ['enum', SyntaxKind.EnumDeclaration],
  ['namespace', SyntaxKind.ModuleDeclaration],
  ['decorator', SyntaxKind.Decorator],
  ['any', SyntaxKind.AnyKeyword],
  ['with', SyntaxKind.WithStatement],
];

/** Language features that never appear in the engine. */
export const UNUSED = ABSENT.filter(([, kind]) => of(kind) === 0).map(([name]) => name);

// Opens source files in the TypeScript checker, for the links of listings and the completions of the
// Code panel. It uses the native compiler, because version 6 takes over twice as long.

import { resolve } from 'node:path';
import type { Node, SourceFile } from '@typescript/native/ast';
import { API, type Checker } from '@typescript/native/sync';

export interface CheckedFiles {
  readonly checker: Checker;
  treeOf(path: string): SourceFile;
  /** Stops the compiler's process, which otherwise ends with this one. */
  close(): void;
}

/** Loads the files and their imports. Later changes to them are not seen. */
export function checkFiles(paths: readonly string[]): CheckedFiles {
  // The project's own configuration would load every file and package.
  const files = paths.map((path) => resolve(path));
  const api = new API();
  const project = api.createProgram(files, { lib: ['esnext'], types: [] }).getProject();
  return {
    checker: project.checker,
    treeOf(path) {
      const tree = project.program.getSourceFile(resolve(path));
      if (!tree) throw new Error(`TypeScript has not loaded ${path}`);
      return tree;
    },
    close: () => api.close(),
  };
}

/** Returns the descendants of a node in source order. */
export function descendantsOf(root: Node): Node[] {
  const found: Node[] = [];
  root.forEachChild(function visit(node) {
    found.push(node);
    node.forEachChild(visit);
  });
  return found;
}

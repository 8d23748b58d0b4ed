// Finds cycles in the import graph of a set of source files.

import { importsOf, type Source } from './sources.ts';

/** Maps each file's path to the paths that it imports. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

/** Builds the graph of relative imports, including type-only and dynamic ones and re-exports. */
export function importGraph(files: readonly Source[]): ImportGraph {
  return new Map(
    files.map((source) => [source.path, importsOf(source).flatMap(({ target }) => target ?? [])]),
  );
}

/**
 * Returns one cycle for each back edge of a depth-first search, as a list of paths that starts and
 * ends with the same file. The result is empty only if the graph is acyclic.
 */
export function findCycles(graph: ImportGraph): string[][] {
  const cycles: string[][] = [];
  const finished = new Set<string>();
  const stack: string[] = [];
  const visit = (path: string): void => {
    if (finished.has(path)) return;
    const start = stack.indexOf(path);
    if (start >= 0) {
      cycles.push([...stack.slice(start), path]);
      return;
    }
    stack.push(path);
    for (const target of new Set(graph.get(path))) visit(target);
    stack.pop();
    finished.add(path);
  };
  for (const path of graph.keys()) visit(path);
  return cycles;
}

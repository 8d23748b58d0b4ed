// Finds exports that the product does not need. An import by a test justifies exporting a
// declaration that its own file uses, but does not justify keeping one that nothing else uses.

import { exportsOf, identifierCounts, importsOf, type Source } from './sources.ts';

export interface DeadExport {
  readonly path: string;
  readonly line: number;
  readonly name: string;
  readonly isTested: boolean;
}

/** Returns the dead exports of `modules`, given all the files that may import them. */
export function deadExports(
  modules: readonly Source[],
  importers: readonly Source[],
): DeadExport[] {
  const isTest = ({ path }: Source): boolean => path.startsWith('tests/');
  const productImports = importLookup(importers.filter((source) => !isTest(source)));
  const testsImport = importLookup(importers.filter(isTest));
  return modules.flatMap((source) => {
    const { path } = source;
    const candidates = exportsOf(source).filter(({ name }) => !productImports(path, name));
    if (candidates.length === 0) return [];
    const counts = identifierCounts(source);
    return candidates.flatMap(({ name, line, isType }) => {
      const isTested = testsImport(path, name);
      // A type that its own file uses may be part of an exported signature.
      const isNeeded = counts.get(name)! > 1 && (isType || isTested);
      return isNeeded ? [] : [{ path, line, name, isTested }];
    });
  });
}

function importLookup(importers: readonly Source[]): (path: string, name: string) => boolean {
  const imported = new Set<string>();
  for (const { target, names = ['*'] } of importers.flatMap(importsOf))
    for (const name of names) imported.add(`${target} ${name}`);
  return (path, name) => imported.has(`${path} ${name}`) || imported.has(`${path} *`);
}

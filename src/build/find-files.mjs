// Finds the project's files by pattern. Every pattern must match, because the build would otherwise
// succeed without a file that has been moved.

import { globSync } from 'node:fs';

/** Expands the first list, such as `{a,b}`, in a pattern. @param {string} pattern */
function alternativesOf(pattern) {
  const [list, names] = /\{([^}]+)\}/.exec(pattern) ?? [];
  return names?.split(',').map((name) => pattern.replace(list, () => name)) ?? [pattern];
}

/**
 * Returns the sorted paths, with forward slashes.
 * @param {string | string[]} patterns each alternative of a pattern's first list must match a file
 * @param {string} [root]
 * @returns {string[]}
 */
export function findFiles(patterns, root = '.') {
  const paths = [patterns]
    .flat()
    .flatMap(alternativesOf)
    .flatMap((pattern) => {
      const found = globSync(pattern, { cwd: root });
      if (found.length > 0) return found;
      throw new Error(`No file matches ${pattern}. If files have moved, update this pattern.`);
    });
  return [...new Set(paths.map((path) => path.replaceAll('\\', '/')))].sort();
}

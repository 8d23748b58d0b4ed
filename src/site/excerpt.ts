// Selects part of a source file, so that a page can quote code that is tested.

/**
 * Returns the lines from the first one that contains `first` through the next one that equals
 * `last`. Throws if either is missing, so that an outdated quotation fails the build.
 */
export function excerpt(source: string, first: string, last = '}'): string {
  const lines = source.split(/\r?\n/);
  const start = lines.findIndex((line) => line.includes(first));
  const end = lines.indexOf(last, start);
  if (start < 0 || end < 0) throw new Error(`The source has no lines from "${first}" to "${last}"`);
  return lines.slice(start, end + 1).join('\n');
}

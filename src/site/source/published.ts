// The files that have a source page: the core, and every file that a page links to or quotes.

import { paths, textOf } from '../status/source.ts';
import { core } from './core.ts';

const REFERENCE = /<(?:SourceLink|Listing|Fix)\s[^>]*?\bpath="([^"]+)"/g;

/** Returns the slugs of the pages that refer to each published file, by the file's path. */
export function publishedFiles(): Map<string, Set<string>> {
  const files = new Map(core.map(({ path }) => [path, new Set<string>()]));
  for (const page of paths('content/docs/**/*.mdx')) {
    const slug = page.replace(/^content\/docs\/|(\/index)?\.mdx$/g, '');
    for (const [, path = ''] of textOf(page).matchAll(REFERENCE))
      files.set(path, (files.get(path) ?? new Set<string>()).add(slug));
  }
  return files;
}

// The files that have a source page: the reading order, every file that a page links to or quotes, and every
// file that the Code panel shows.

import { findFiles } from '../../build/find-files.mjs';
import { instrumentedFiles } from '../../build/instrumented-files.mjs';
import { fileFormats } from '../status/engine.ts';
import { textOf } from '../status/source.ts';
import { core, functionPaths } from './core.ts';

const REFERENCE = /<(?:SourceLink|Listing|Fix)\s[^>]*?\bpath="([^"]+)"/g;

/** The Architecture page lists the file formats, which take a scan of the engine to find. */
let formats: ReturnType<typeof fileFormats> | undefined;

/** Returns the slugs of the pages that refer to each published file, by the file's path. */
export function publishedFiles(): Map<string, Set<string>> {
  const listed = [core, ...functionPaths.values()].flat();
  const unreferenced = [...listed.map(({ path }) => path), ...instrumentedFiles('.')];
  const files = new Map(unreferenced.map((path) => [path, new Set<string>()]));
  const refer = (slug: string, path: string) =>
    files.set(path, (files.get(path) ?? new Set<string>()).add(slug));
  for (const page of findFiles('content/docs/**/*.mdx')) {
    const slug = page.replace(/^content\/docs\/|(\/index)?\.mdx$/g, '');
    for (const [, path = ''] of textOf(page).matchAll(REFERENCE)) refer(slug, path);
  }
  for (const path of findFiles('src/chapters/*/*/what-if.ts'))
    refer(path.split('/').slice(2, 4).join('/'), path);
  for (const { path } of (formats ??= fileFormats())) refer('start/architecture', path);
  return files;
}

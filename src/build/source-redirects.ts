// Redirects for the source pages that no longer exist, because a file moved or is no longer cited.
//
// src/site/source/locations.json maps the slug of every page that has been published to its file's
// current path, or to null if the file was deleted. scripts/source-locations.ts updates it.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { sourceSlug } from '../kit/code/source-url.ts';

export type Locations = Record<string, string | null>;

interface Site {
  /** The directory of the built site. */
  readonly root: string;
  readonly base: string;
  readonly repositoryUrl?: string | undefined;
}

/** Redirects each missing page to its file's page, or else to the repository or the source index. */
export function writeRedirects(locations: Locations, { root, base, repositoryUrl }: Site): void {
  const fileOf = (slug: string): string => join(root, 'source', slug, 'index.html');
  const targetOf = (path: string | null): string => {
    if (path && existsSync(fileOf(sourceSlug(path)))) return `${base}source/${sourceSlug(path)}/`;
    return path && repositoryUrl ? `${repositoryUrl}/blob/main/${path}` : `${base}source/`;
  };
  // All targets are chosen before anything is written, so that no target is itself a redirect.
  const redirects = Object.entries(locations)
    .map(([slug, path]) => ({ file: fileOf(slug), target: targetOf(path) }))
    .filter(({ file }) => !existsSync(file));
  for (const { file, target } of redirects) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, redirectPage(encodeURI(target)));
  }
}

/** The script keeps the fragment, which names a declaration. Astro's own redirects would drop it. */
function redirectPage(url: string): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="robots" content="noindex">
<title>This page has moved</title>
<script>location.replace("${url}" + location.hash)</script>
<noscript><meta http-equiv="refresh" content="0; url=${url}"></noscript>
<a href="${url}">This page has moved.</a>
`;
}

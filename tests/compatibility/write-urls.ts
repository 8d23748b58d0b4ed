// Lists a release's page URLs for urls.json; write.ts calls it.

import { globSync } from 'node:fs';

/** Returns the URL of every page in a built site, relative to its base path. */
export function pageUrls(site: string): string[] {
  const files = globSync('**/index.html', { cwd: site });
  if (files.length === 0) throw new Error(`${site} has no pages; run npm run build first`);
  return files.map((file) => file.replaceAll('\\', '/').replace(/index\.html$/, '')).sort();
}

// Copies the engine bundle to a content-hashed path, from which the site's own pages load it:
//
//     _astro/engine.1f0c2a9b/ferrisdb.js, with its worker and the console's SQL layer beside it
//
// `ferrisdb.js` keeps a stable URL for third-party pages, so its content changes between releases.
// An open or cached page needs the engine that it was built with, and that engine needs its
// matching worker.

import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const MODULE = 'ferrisdb.js';
const WORKER = 'ferrisdb-worker.js';
const SQL = 'ferrisdb-sql-console.js';
const built = (name) => join('public', name);

let known;

/** Returns the module's path relative to the base. The library must already be built. */
export function enginePath() {
  if (!known) {
    const hash = createHash('sha256');
    for (const name of [MODULE, WORKER, SQL]) hash.update(readFileSync(built(name)));
    known = `_astro/engine.${hash.digest('hex').slice(0, 8)}/${MODULE}`;
  }
  return known;
}

/** @param {string} root the folder of the built site */
export function copyEngine(root) {
  const folder = join(root, enginePath(), '..');
  mkdirSync(folder, { recursive: true });
  // The source maps are large, so they are not copied.
  for (const name of [MODULE, SQL]) {
    const text = readFileSync(built(name), 'utf8');
    writeFileSync(
      join(folder, name),
      text.replace(/(sourceMappingURL=)(?=[\w-]+\.js\.map)/, '$1../../'),
    );
  }
  copyFileSync(built(WORKER), join(folder, WORKER));
}

// A Vite plugin that builds a copy of the engine with a deliberate bug (a test mutant) applied.
//
//     import { swarmWorld } from 'virtual:engine-without/two-votes-in-one-term';
//     import { Deployment } from 'virtual:database-without/a-wiped-disk-is-admitted';
//
// Each module of the copy is the source file, edited as scripts/mutants/mutants.ts specifies. A
// query string on every import keeps the copy separate from the unmodified engine.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import { MUTANTS } from '../../../../scripts/mutants/mutants.ts';

const QUERY = '?without=';
/** Vite's module IDs have forward slashes, even on Windows. */
const root = normalizePath(fileURLToPath(new URL('../../../..', import.meta.url)));
/** The entry module for each import prefix. */
const ENTRIES = {
  'virtual:engine-without/': `${root}engine/sim/swarm-world.ts`,
  'virtual:database-without/': `${root}engine/sim/database/deployment.ts`,
};

/** @returns {import('vite').Plugin} */
export function engineWithout() {
  return {
    name: 'engine-without',
    enforce: 'pre',
    resolveId(id, importer = '') {
      for (const [prefix, entry] of Object.entries(ENTRIES))
        if (id.startsWith(prefix)) return entry + QUERY + id.slice(prefix.length);
      const at = importer.indexOf(QUERY);
      if (at < 0 || !id.startsWith('.')) return undefined;
      return posix.join(posix.dirname(importer.slice(0, at)), id) + importer.slice(at);
    },
    load(id) {
      const [file, name] = id.split(QUERY);
      if (name === undefined) return undefined;
      this.addWatchFile(file);
      return edited(file, name);
    },
  };
}

/** @param {string} file @param {string} name of a mutant, with hyphens for its spaces */
function edited(file, name) {
  const mutant = MUTANTS.find((one) => one.name.replaceAll(' ', '-') === name);
  if (!mutant) throw new Error(`mutant "${name}" not found in scripts/mutants`);
  return mutant.edits
    .filter((edit) => root + edit.file === file)
    .reduce(
      (text, { find, replace }) => text.replace(find, () => replace),
      readFileSync(file, 'utf8'),
    );
}

// A Vite plugin that builds a copy of the engine with a deliberate bug (a test mutant) applied.
//
//     import { swarmWorld } from 'virtual:engine-without/two-votes-in-one-term';
//     import { Deployment } from 'virtual:database-without/a-wiped-disk-is-admitted';
//     import { LsmWorld } from 'virtual:store-without/a-write-counts-as-durable-without-a-sync';
//
// Each copy is one module: a bundle of the source files, edited as the mutant specifies, which also
// exports those `edits`. It shares no classes with the unmodified engine. The default export of
// `virtual:mutant-count` is the number of mutants.

import { MUTANTS } from '../../mutants/engine/mutants.ts';
import { STORAGE_MUTANTS } from '../../mutants/engine/storage.ts';
import { checks } from '../../scripts/build/target.mjs';
import { bundleEdited } from '../kit/edited.ts';

const PACKAGES = /^[\w@-]+(\/|$)/;
/** The entry module for each import prefix. */
const ENTRIES = {
  'virtual:engine-without': 'engine/sim/swarm-world.ts',
  'virtual:database-without': 'engine/sim/database/deployment.ts',
  'virtual:store-without': 'src/systems/store/lsm/world.ts',
};
const filter = { id: /virtual:((engine|database|store)-without\/|mutant-count)/ };

/** @returns {import('vite').Plugin} */
export function engineWithout() {
  return {
    name: 'engine-without',
    resolveId: { filter, handler: (id) => (id.startsWith('\0') ? id : `\0${id}`) },
    load: {
      filter,
      async handler(id) {
        if (id.endsWith('mutant-count')) return `export default ${MUTANTS.length};`;
        const [prefix, name] = id.slice(1).split('/');
        const code = await bundle(ENTRIES[prefix], name);
        return { code, map: { mappings: '' } };
      },
    },
  };
}

/**
 * @param {string} entry
 * @param {string} name of a mutant, with hyphens for its spaces
 * @returns {Promise<string>}
 */
async function bundle(entry, name) {
  const mutant = [...MUTANTS, ...STORAGE_MUTANTS].find(
    (one) => one.name.replaceAll(' ', '-') === name,
  );
  if (!mutant) throw new Error(`mutant "${name}" not found in mutants/engine`);
  const code = await bundleEdited(entry, mutant.edits, { checks, external: PACKAGES });
  return `${code}\nexport const edits = ${JSON.stringify(mutant.edits)};`;
}

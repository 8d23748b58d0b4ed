// A Vite plugin that groups modules that are almost always loaded together into shared chunks.
//
// By default the bundler emits a chunk for each set of figures that share a module. A challenge would
// load about 100 chunks, half of them under a kilobyte. Each costs a request, has its own import
// and export lists, and is gzipped separately.
//
// A module goes to the first group that matches it, so list each group after its dependencies. A page
// that uses one module of a group loads all of it, so compare page weights after a change.

import { findFiles } from './find-files.mjs';

/** Matches the IDs of the modules in some files. @param {string[]} patterns */
function modulesOf(patterns) {
  const paths = findFiles(patterns).map((path) => path.split('/').map(RegExp.escape));
  return new RegExp(`(${paths.map((names) => ['', ...names].join('[\\\\/]')).join('|')})$`);
}

/** A group of these engine files and their transitive imports. */
const ofEngine = (name, ...files) => ({
  name,
  test: modulesOf(files.map((file) => `engine/${file}.ts`)),
});

/** A group without its imports. Site files import the engine's index, and thus the whole engine. */
const only = (name, ...patterns) => ({
  name,
  test: modulesOf(patterns),
  includeDependenciesRecursively: false,
});

const groups = [
  ofEngine(
    'base',
    'base/{assert,bytes,crc32,errors,layout,little-endian,random,varint,xoshiro}',
    'env/program',
  ),
  ofEngine('files', 'env/{directory,growing-bytes,header,health}'),
  ofEngine('log', 'lsm/wal/{writer,replay}'),
  ofEngine('entry', 'lsm/entry', 'lsm/table/bloom'),
  ofEngine('table', 'lsm/table/{table,writer}'),
  ofEngine('memtable', 'lsm/{batch,describe-batch}', 'lsm/memtable/memtable'),
  ofEngine('manifest', 'lsm/manifest/manifest'),
  ofEngine('store', 'lsm/store'),
  ofEngine('faulty-files', 'env/files-traced', 'env/simulated/files-faulty'),
  ofEngine('transaction', 'txn/{committer,retries,store-transaction}'),
  ofEngine('simulator', 'sim/world'),
  ofEngine('configuration', 'raft/configuration'),
  ofEngine('raft', 'replication/{name-message,server}', 'wire/{message-codec,outbox}'),
  ofEngine('cluster-world', 'sim/cluster-world'),
  ofEngine('database-world', 'sim/database/database-{world,oracle}'),
  only(
    'text',
    'node_modules/svelte/src/events/index.js',
    'src/kit/ui/{Lazy,Prose}.svelte',
    'src/kit/text/{caption,concepts,format,names,nodes}.ts',
    'src/kit/play/{data-saver,full,idle}.ts',
  ),
  only(
    'player',
    'engine/{console/share-link,trace/fold,trace/recorder}.ts',
    'src/kit/events/*.ts',
    'src/kit/ui/{Actions,Caption,Figure,Frame,Icon,Scrubber,SheetControls,Transport}.svelte',
    'src/kit/ui/{scrubber-marks,slider-scale,slider-layout,slider.svelte,steady.svelte,suggested-button}.ts',
    'src/kit/text/sentence.ts',
    'src/systems/store/lsm/words.ts',
    'src/kit/play/{action-schema,branches,history,keys,moment,motion,narration,pace,press,repeats}.ts',
    'src/kit/play/{playback,run-player,player,story}.svelte.ts',
    'src/kit/play/{follow-address,scenario,state-hash,steps}.ts',
  ),
  only(
    'machines',
    'src/kit/draw/{Server.svelte,Laptop.svelte,fold-labels.ts}',
    'src/kit/ui/roving-stop.ts',
  ),
  only(
    'links',
    'src/kit/play/link.ts',
    'src/kit/page/{carried-write,keep-run.svelte,saved-run}.ts',
  ),
  only('travel', 'src/kit/draw/{ramp,travel.svelte}.ts', 'src/kit/ui/magnification.ts'),
  only('raft-state', 'src/systems/raft/{labels,projection/*}.ts'),
];

/**
 * V8 compiles each function on its first call, which took half of a figure's startup task. This
 * hint makes V8 compile the whole script on a background thread as it arrives. It is added only to
 * UI chunks, because much of the engine is never called.
 */
const COMPILE_AT_ONCE = '//# allFunctionsCalledOnLoad\n';
const DRAWS = /\.svelte$|node_modules[\\/]svelte[\\/]/;

/** @type {import('vite').Plugin} */
export const chunks = {
  name: 'chunks',
  applyToEnvironment: ({ name }) => name === 'client',
  options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }), // for `only`
  outputOptions: (options) => ({ ...options, codeSplitting: { groups } }),
  generateBundle: {
    order: 'post', // the hint must be the first line, and Vite inserts code above a banner
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && file.moduleIds.some((id) => DRAWS.test(id)))
          file.code = COMPILE_AT_ONCE + file.code;
    },
  },
};

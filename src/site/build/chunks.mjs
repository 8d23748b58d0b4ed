// A Vite plugin that groups modules that are almost always loaded together into shared chunks.
//
// By default the bundler emits a chunk for each set of figures that share a module. The home page
// would load 45 chunks, half of them under a kilobyte. Each costs a request, has its own import and
// export lists, and is gzipped separately.
//
// A module goes to the first group that matches it, so list each group after its dependencies.

const pathsOf = (paths) => new RegExp(`/(${paths.join('|')})$`.replaceAll('/', '[\\\\/]'));

/** A group of these engine files and their transitive imports. */
const ofEngine = (name, ...files) => ({
  name,
  test: pathsOf(files.map((file) => `engine/${file}.ts`)),
});

/** A group without its imports. Site files import the engine's index, and thus the whole engine. */
const only = (name, ...paths) => ({
  name,
  test: pathsOf(paths),
  includeDependenciesRecursively: false,
});

const groups = [
  ofEngine('base', 'base/(assert|bytes|crc32|errors|layout|little-endian|random|varint|xoshiro)'),
  ofEngine('files', 'env/(directory|growing-bytes|header)'),
  ofEngine('log', 'lsm/wal/writer', 'lsm/durability'),
  ofEngine('entry', 'lsm/entry', 'lsm/table/bloom'),
  ofEngine('table', 'lsm/table/(table|writer)'),
  only(
    'player',
    'src/kit/ui/(Figure|Transport|Actions).svelte',
    'src/kit/play/(player.svelte|branches|clock|follow-address|keys|pace|press|state-hash|steps).ts',
    'src/kit/ui/scrubber-marks.ts',
  ),
];

/**
 * V8 compiles each function on its first call, which took half of a figure's startup task. This
 * hint makes V8 compile the whole script on a background thread as it arrives. It is added only to
 * UI chunks, because much of the engine is never called.
 */
const COMPILE_AT_ONCE = '//# allFunctionsCalledOnLoad\n';
const DRAWS = pathsOf(['[^.]+[.]svelte', 'node_modules/svelte/.+']);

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

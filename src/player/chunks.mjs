// How the scripts of readers are cut: modules that nearly always come together are one.
//
// By itself the bundler makes a script for each set of figures that shares a module: the home page
// would have 45, half of them under a kilobyte. Each is a request, has its own lists of imports and
// exports, and is gzipped without knowing the others.
//
// A module belongs to the first group that takes it, so each stands after those that it needs.

const pathsOf = (paths) => new RegExp(`/(${paths.join('|')})$`.replaceAll('/', '[\\\\/]'));

/** These files of the engine, and all that they import. */
const ofEngine = (name, ...files) => ({
  name,
  test: pathsOf(files.map((file) => `engine/${file}.ts`)),
});

/** These alone: the site's files import the engine's index, and so all of it. */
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
    'src/player/(Figure|Transport).svelte',
    'src/player/(player.svelte|branches|follow-address|keys|pace|press|scrubber-marks|state-hash).ts',
  ),
];

/**
 * V8 compiles a function at its first call, which was half of the task that starts a figure. With this
 * line it compiles all of a script as it arrives, on another thread. Only for those that draw: much of
 * the engine is never called.
 */
const COMPILE_AT_ONCE = '//# allFunctionsCalledOnLoad\n';
const DRAWS = pathsOf(['[^.]+[.]svelte', 'node_modules/svelte/.+']);

/** @type {import('vite').Plugin} */
export const chunks = {
  name: 'chunks',
  applyToEnvironment: ({ name }) => name === 'client',
  options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }), // `only` needs it
  outputOptions: (options) => ({ ...options, codeSplitting: { groups } }),
  generateBundle: {
    order: 'post', // it counts as the first line only, and Vite writes above a banner
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && file.moduleIds.some((id) => DRAWS.test(id)))
          file.code = COMPILE_AT_ONCE + file.code;
    },
  },
};

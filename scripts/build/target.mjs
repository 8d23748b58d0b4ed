// The oldest browsers that the site and the library support. Vite transpiles syntax and prefixes
// CSS for them, but adds no polyfills, so `lib` in tsconfig.json lists only the APIs that they all
// have.

export const target = ['safari16.4', 'ios16.4', 'chrome111', 'firefox121'];

/** Engine modules have no side effects, so a bundle includes only those that it uses. */
export const treeshake = {
  moduleSideEffects: [{ test: /[\\/]engine([\\/]|\.ts$)/, sideEffects: false }],
};

/** A warning fails the tests, so no bundle may warn merely because the machine is slow or busy. */
export const checks = { bundlerTimings: false };
